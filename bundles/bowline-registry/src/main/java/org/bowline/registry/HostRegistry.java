package org.bowline.registry;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Images;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.TokenCheck;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.jetty.ConnectionLimiter;
import org.bowline.base.process.HostManagement;
import org.bowline.registry.api.ImageRegistry;
import org.bowline.registry.api.ImageRegistry.Mirror;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the registry's port. If the port is in use, the rest of the agent keeps running, and {@link #view} reports why
 * the registry is unavailable.
 */
@Component(immediate = true, configurationPid = "bowline.registry", configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = HostRegistry.Config.class)
public final class HostRegistry implements ImageRegistry {

    private static final RefusalType MIRROR_NOT_WRITTEN = RefusalType.of(
            "mirror-not-written",
            409,
            "The file was not written",
            "Add the output of content:registry for this engine to the file manually.");

    private static final Logger LOG = LoggerFactory.getLogger(HostRegistry.class);
    private static final Duration MAX_WAIT = Duration.ofSeconds(60); // shorter than the podman and containerd timeouts

    /** The {@code ports.registry}, {@code bind} and {@code system} settings in {@code etc/bowline.yaml}. */
    @ObjectClassDefinition(name = "Bowline registry")
    public @interface Config {
        @AttributeDefinition(name = "TCP port", min = "1", max = "65535")
        int port();

        @AttributeDefinition(name = "Listen address, in addition to loopback")
        String bind() default "0.0.0.0";

        @AttributeDefinition(name = "Whether container engine configuration files may be written")
        boolean apply() default false;

        @AttributeDefinition(name = "Root directory of the operating system's files")
        String root() default "/";
    }

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<TokenCheck> tokens = List.of();

    private final Images images;
    private final Audit audit;
    private final Config config;
    private final String address;
    private final RegistryServer server;
    private volatile Optional<String> problem = Optional.empty();

    @Activate // wiring only
    public HostRegistry(
            @Reference Images images,
            @Reference ContentStore store,
            @Reference Catalog catalog,
            @Reference Identity identity,
            @Reference Audit audit,
            Config config) {
        this.images = images;
        this.audit = audit;
        this.config = config;
        InetAddress bind = IpLiteral.parse(config.bind()).orElseThrow();
        boolean ownLoopback = bind.isLoopbackAddress() && bind instanceof Inet4Address;
        address = (ownLoopback ? config.bind() : RegistryServer.LOOPBACK) + ":" + config.port();
        List<String> addresses = ownLoopback || bind.isAnyLocalAddress()
                ? List.of(config.bind())
                : List.of(config.bind(), RegistryServer.LOOPBACK);
        BlobLookup lookup = new BlobLookup(images, store, catalog::watch, MAX_WAIT);
        ConnectionLimiter connections = RegistryServer.newLimiter();
        RegistryHandler handler = new RegistryHandler(images, lookup, new RegistryAccess(() -> tokens), connections);
        server = new RegistryServer(addresses, config.port(), identity, connections, handler);
    }

    @Activate
    void start() throws Exception {
        try {
            server.start();
            LOG.info("The registry is listening on {}", address);
        } catch (IOException e) {
            String reason =
                    "Cannot open port %d: %s. Free it or set ports.registry in bowline.yaml, then restart the agent."
                            .formatted(
                                    config.port(),
                                    Objects.requireNonNullElse(e.getCause(), e).getMessage());
            problem = Optional.of(reason);
            LOG.error("The registry is unavailable. {}", reason);
            server.stop();
        }
    }

    @Deactivate
    void stop() throws Exception {
        server.stop();
    }

    @Override
    public View view() {
        return new View(address, problem, config.apply(), EngineConfigs.all(address, images.archives()));
    }

    @Override
    public Mirror write(String engine, Actor actor) throws IOException {
        Mirror mirror = view().mirrors().stream()
                .filter(one -> one.engine().equals(engine))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND, "The supported engines are podman, containerd and docker"));
        return audit.call(actor, "registry.configure", engine, () -> write(mirror), Mirror::path);
    }

    private synchronized Mirror write(Mirror mirror) throws IOException {
        if (!config.apply()) {
            throw new RefusedException(MIRROR_NOT_WRITTEN, "system.apply is off. " + HostManagement.FIX);
        }
        Path file = Path.of(config.root(), mirror.path());
        String before = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        if (!before.isBlank() && !EngineConfigs.isUnchanged(before) && !before.equals(mirror.text())) {
            throw new RefusedException(MIRROR_NOT_WRITTEN, mirror.path() + " contains custom settings");
        }
        try {
            createFolder(Objects.requireNonNull(file.getParent()));
            AtomicFiles.replace(file, mirror.text().getBytes(StandardCharsets.US_ASCII));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        } catch (FileSystemException e) {
            if (!HostManagement.isPermissionError(e)) {
                throw e;
            }
            throw new RefusedException(
                    MIRROR_NOT_WRITTEN, "The agent needs root to write " + e.getFile() + ". " + HostManagement.FIX, e);
        }
        return mirror;
    }

    /** Creates a directory that is world-readable regardless of the umask, because any user may run podman. */
    private static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(Objects.requireNonNull(folder.getParent()));
            Files.setPosixFilePermissions(Files.createDirectory(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }
}
