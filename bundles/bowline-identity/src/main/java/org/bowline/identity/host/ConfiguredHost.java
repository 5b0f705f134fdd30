package org.bowline.identity.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.JoinConfig;
import org.bowline.base.yaml.YamlException;
import org.bowline.identity.AgentFolders;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Version;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This host as configured in {@code etc/bowline.yaml}, which is read only at startup. By the time this service is
 * available, every module's configuration has been published. Addresses and cluster workloads are detected on each
 * call, because they can change while the agent runs.
 */
@Component(immediate = true) // immediate, because other modules wait for the configuration that it publishes
public final class ConfiguredHost implements Host {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredHost.class);
    private static final String FILE = "bowline.yaml";
    private static final String DISPLAY_PATH = "etc/" + FILE;

    /**
     * Set in the systemd unit by {@code bowline manage-host}, so that the command does not have to edit bowline.yaml.
     */
    private static final boolean MANAGED = Boolean.parseBoolean(System.getenv("BOWLINE_SYSTEM_APPLY"));

    private final LocalMachine machine = new LocalMachine();
    private final String bootId = UUID.randomUUID().toString();
    private final Path data;
    private final Path etc;
    private final HostConfig config;
    private final StoredChoice transport;
    private final StoredChoice name;
    private final PendingJoin join;
    private final AddressOrder addressOrder;
    private final String defaultName; // from bowline.yaml, or the machine's host name
    private final String version;
    private final OsRelease os;

    @Activate
    public ConfiguredHost(BundleContext context, @Reference ConfigurationAdmin admin) throws IOException {
        this(AgentFolders.of(context), shortVersion(context.getBundle().getVersion()));
        String socket = AgentFolders.of(context)
                .base()
                .resolve("run")
                .resolve("shell.sock")
                .toString();
        new ConfigurationPublisher(config, socket).pushTo(admin);
    }

    /**
     * @param version the agent version
     * @throws IllegalArgumentException if {@code bowline.yaml} contains an invalid value
     */
    ConfiguredHost(AgentFolders folders, String version) throws IOException {
        this.version = version;
        data = folders.data();
        etc = folders.etc();
        config = read(etc.resolve(FILE));
        transport = new StoredChoice(data, "transport", any -> {});
        name = new StoredChoice(data, "name", ConfiguredHost::checkName);
        join = new PendingJoin(etc.resolve(FILE), data, config.join());
        defaultName = config.name().orElseGet(machine::name);
        addressOrder = new AddressOrder(data, System.nanoTime());
        os = osRelease(Path.of(config.osRelease()));
    }

    @Override
    public HostFacts facts() {
        return new HostFacts(
                name(),
                version,
                config.deploymentMode(),
                os.id(),
                os.versionId(),
                config.multiNode(),
                config.installationMode(),
                endpoints(),
                config.ports().ui(),
                WorkloadDetector.found(config.workloadMarkers()));
    }

    @Override
    public List<String> transports() {
        return transport.first(StoredChoice.first(config.transport(), config.transports()));
    }

    @Override
    public void prefer(String requested) throws IOException {
        if (!config.transports().contains(requested)) {
            throw new IllegalArgumentException(
                    "This host does not support the transport " + requested + "; it supports " + config.transports());
        }
        transport.set(requested);
        LOG.info("The preferred transport is now {}", requested);
    }

    @Override
    public void rename(String requested) throws IOException {
        String before = name();
        name.set(requested);
        if (!name().equals(before)) {
            LOG.info("Renamed this host from {} to {}", before, name());
        }
    }

    static void checkName(String name) {
        if (!name.isEmpty()) {
            HostFacts.requireName(name);
        }
    }

    private String name() {
        String chosen = name.get();
        return chosen.isEmpty() ? defaultName : chosen;
    }

    @Override
    public void reportPeerAddresses(Collection<String> others) throws IOException {
        if (detectsAddresses()) {
            addressOrder.review(machine.addresses(), others, machine::sourceAddress, System.nanoTime());
        }
    }

    @Override
    public Optional<JoinConfig> join() {
        return join.get();
    }

    @Override
    public void markJoined() throws IOException {
        join.done();
    }

    @Override
    public String redactedConfig() throws IOException {
        try {
            return parse(etc.resolve(FILE)).redacted();
        } catch (YamlException e) { // the exception's message might quote part of a secret
            throw new IOException("the file is not valid YAML");
        }
    }

    @Override
    public Path data() {
        return data;
    }

    @Override
    public Path etc() {
        return etc;
    }

    @Override
    public String bootId() {
        return bootId;
    }

    /** Queries the kernel on each call, because addresses can change while the agent runs. */
    private List<String> addresses() {
        if (detectsAddresses()) {
            return addressOrder.inOrder(machine.addresses());
        }
        return config.addresses().isEmpty() ? List.of(config.bind()) : config.addresses();
    }

    /** Whether addresses are detected automatically, because {@code bowline.yaml} does not specify any. */
    private boolean detectsAddresses() {
        return config.addresses().isEmpty()
                && IpLiteral.parse(config.bind()).orElseThrow().isAnyLocalAddress();
    }

    /** Returns the endpoints grouped by address, so that truncating the list drops addresses rather than transports. */
    private List<Endpoint> endpoints() {
        List<String> transports = transports();
        return addresses().stream()
                .flatMap(ip -> transports.stream()
                        .map(name -> new Endpoint(name, ip, config.ports().of(name))))
                .toList();
    }

    private static HostConfig read(Path file) throws IOException {
        try {
            BowlineYaml yaml = parse(file);
            HostConfig config = yaml.read();
            yaml.warnings().forEach(warning -> LOG.warn("{} {}; it is ignored", DISPLAY_PATH, warning));
            return config;
        } catch (YamlException e) {
            throw new IllegalArgumentException(DISPLAY_PATH + " " + e.getMessage());
        }
    }

    private static BowlineYaml parse(Path file) throws IOException {
        return new BowlineYaml(Files.exists(file) ? Files.readAllBytes(file) : new byte[0], MANAGED);
    }

    private static OsRelease osRelease(Path file) {
        try {
            return OsRelease.read(file);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("Cannot read {}; set osRelease in etc/bowline.yaml", file, e);
            return new OsRelease("linux", "");
        }
    }

    private static String shortVersion(Version version) {
        return version.getMajor() + "." + version.getMinor() + "." + version.getMicro();
    }
}
