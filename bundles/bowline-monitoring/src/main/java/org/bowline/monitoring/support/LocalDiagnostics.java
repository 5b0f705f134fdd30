package org.bowline.monitoring.support;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Settings;
import org.bowline.api.transport.Channel;
import org.bowline.api.update.Updates;
import org.bowline.base.json.Json;
import org.bowline.base.rpc.Rpc;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import tools.jackson.databind.ObjectWriter;

/**
 * Serves requests for this host's log and state, with secrets masked. This component stays available even if the
 * modules that it reads from are stopped.
 */
@Component(service = {LocalDiagnostics.class, ProtocolHandler.class})
public final class LocalDiagnostics implements ProtocolHandler {
    private static final int MAX_FILE_LENGTH = 1 << 20; // characters per file, so that the JSON fits in a response
    private static final int AUDIT_LINES = 500;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Settings settings;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Clusters clusters;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Updates updates;

    private final AgentLog log;
    private final Host host;
    private final Group group;
    private final Audit audit;

    /** Initialised lazily, when the first support bundle is created, rather than at startup. */
    private static final class PrettyJson {
        static final ObjectWriter WRITER = Json.MAPPER.rebuild().build().writerWithDefaultPrettyPrinter();
    }

    private record SettingState(String pid, Map<String, List<String>> values, List<Setting.HostStatus> notApplied) {
        static SettingState of(Setting setting) {
            return new SettingState(
                    setting.pid(),
                    setting.values(),
                    setting.hosts().stream()
                            .filter(host -> host.state() != Setting.State.APPLIED)
                            .toList());
        }
    }

    @Activate
    public LocalDiagnostics(
            BundleContext context, @Reference Host host, @Reference Group group, @Reference Audit audit) {
        this(Path.of(context.getProperty("karaf.log")), host, group, audit);
    }

    LocalDiagnostics(Path logs, Host host, Group group, Audit audit) {
        boolean stockKaraf = Files.notExists(logs.resolve("bowline.log")) && Files.exists(logs.resolve("karaf.log"));
        this.log = new AgentLog(logs.resolve(stockKaraf ? "karaf.log" : "bowline.log"));

        this.host = host;
        this.group = group;
        this.audit = audit;
    }

    /** Executes a query. Every failure becomes a refusal, in which secrets are masked too. */
    Object respond(Rpc.Request request) throws RefusedException {
        try {
            return switch (request.operation(DiagProtocol.Query.class)) {
                case LOG -> {
                    DiagProtocol.LogRange range = request.argument(DiagProtocol.LogRange.class);
                    yield log.page(range.lines(), range.after());
                }
                case FILE -> maskedText(request.argument(SupportFile.class));
            };
        } catch (IOException | RuntimeException e) {
            String problem = e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString();
            throw new RefusedException(Refusal.INTERNAL, DiagProtocol.plain(Redaction.apply(problem)), e);
        }
    }

    private String maskedText(SupportFile file) throws IOException {
        String text = Redaction.apply(text(file));
        String cut = text.length() > MAX_FILE_LENGTH ? text.substring(0, MAX_FILE_LENGTH) + "\n(cut)\n" : text;
        return DiagProtocol.plain(cut);
    }

    private String text(SupportFile file) throws IOException {
        return switch (file) {
            case LOG -> log.tail(1_000_000);
            case HOST -> json(machine());
            case CONFIGURATION -> host.redactedConfig();
            case GROUP -> json(group.view());
            case HOSTS -> json(running(pairing).hosts());
            case SETTINGS ->
                json(running(settings).all().stream().map(SettingState::of).toList());
            case CLUSTER -> json(running(clusters).view());
            case UPDATES -> json(running(updates).view());
            case BUNDLES -> json(running(updates).inventory(group.view().self()));
            case AUDIT -> json(audit.localPage(AUDIT_LINES, Optional.empty()).lines());
            case THREADS -> threads();
        };
    }

    private static <T> T running(@Nullable T service) throws IOException {
        if (service == null) {
            throw new IOException("its module is not running");
        }
        return service;
    }

    private static String json(Object value) throws IOException {
        return PrettyJson.WRITER.writeValueAsString(value) + "\n";
    }

    private Map<String, Object> machine() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("id", group.view().self());
        all.put("facts", host.facts());
        all.put("time", Instant.now());
        all.put("uptime", Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()));
        for (String property : List.of("java.vendor", "java.runtime.version", "os.version", "os.arch", "user.name")) {
            all.put(property, System.getProperty(property));
        }
        Runtime runtime = Runtime.getRuntime();
        all.put("processors", runtime.availableProcessors());
        all.put("heapUsedBytes", runtime.totalMemory() - runtime.freeMemory());
        all.put("heapMaxBytes", runtime.maxMemory());
        all.put("diskFreeBytes", host.data().toFile().getUsableSpace());
        return all;
    }

    private static String threads() {
        StringBuilder text = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            text.append('"').append(thread.getName()).append("\" ").append(thread.getState());
            Stream.of(frames).forEach(frame -> text.append("\n\tat ").append(frame));
            text.append("\n\n");
        });
        return text.toString();
    }

    @Override
    public String protocol() {
        return DiagProtocol.NAME;
    }

    /** Serves requests only from the group's leaders. */
    @Override
    public void handle(Channel channel) throws IOException {
        if (!group.view().voters().contains(channel.peer())) {
            throw new IOException(channel.peer() + " is not a leader");
        }
        Rpc.serve(channel, (client, request) -> respond(request));
    }
}
