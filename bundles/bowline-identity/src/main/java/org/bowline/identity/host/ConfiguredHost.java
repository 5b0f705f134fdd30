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
 * This host as {@code etc/bowline.yaml} describes it. Whoever holds it may rely on every module's settings having been
 * handed out; the file is read at start only. Addresses and cluster workload are looked for each time: they may change
 * while the agent runs.
 */
@Component(immediate = true) // a module that waits for its settings may be the first to want it
public final class ConfiguredHost implements Host {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredHost.class);
    private static final String FILE = "bowline.yaml";
    private static final String SHOWN = "etc/" + FILE;

    private final LocalMachine machine = new LocalMachine();
    private final String bootId = UUID.randomUUID().toString();
    private final Path data;
    private final Path etc;
    private final HostConfig description;
    private final StoredChoice transport;
    private final StoredChoice name;
    private final PendingJoin join;
    private final AddressOrder addressOrder;
    private final String givenName; // by the operator's file or the machine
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
        new ConfigurationPublisher(description, socket).pushTo(admin);
    }

    /**
     * @param version the agent's
     * @throws IllegalArgumentException if the operator's file has a wrong value
     */
    ConfiguredHost(AgentFolders folders, String version) throws IOException {
        this.version = version;
        data = folders.data();
        etc = folders.etc();
        description = read(etc.resolve(FILE));
        transport = new StoredChoice(data, "transport", any -> {});
        name = new StoredChoice(data, "name", ConfiguredHost::checkName);
        join = new PendingJoin(etc.resolve(FILE), data, description.join());
        givenName = description.name().orElseGet(machine::name);
        addressOrder = new AddressOrder(data, System.nanoTime());
        os = osRelease(Path.of(description.osRelease()));
    }

    @Override
    public HostFacts facts() {
        return new HostFacts(
                name(),
                version,
                description.deploymentMode(),
                os.id(),
                os.versionId(),
                description.multiNode(),
                description.installationMode(),
                endpoints(),
                description.ports().ui(),
                WorkloadDetector.found(description.workloadMarkers()));
    }

    @Override
    public List<String> transports() {
        return transport.first(StoredChoice.first(description.transport(), description.transports()));
    }

    @Override
    public void prefer(String wanted) throws IOException {
        if (!description.transports().contains(wanted)) {
            throw new IllegalArgumentException(
                    wanted + " is no transport of this host; it offers " + description.transports());
        }
        transport.set(wanted);
        LOG.info("This host prefers {} from now on", wanted);
    }

    @Override
    public void rename(String wanted) throws IOException {
        String before = name();
        name.set(wanted);
        if (!name().equals(before)) {
            LOG.info("This host is called {} from now on, before it {}", name(), before);
        }
    }

    static void checkName(String name) {
        if (!name.isEmpty()) {
            HostFacts.requireName(name);
        }
    }

    private String name() {
        String chosen = name.get();
        return chosen.isEmpty() ? givenName : chosen;
    }

    @Override
    public void talksWith(Collection<String> others) throws IOException {
        if (findsAddresses()) {
            addressOrder.review(machine.addresses(), others, machine::towards, System.nanoTime());
        }
    }

    @Override
    public Optional<JoinConfig> join() {
        return join.get();
    }

    @Override
    public void joined() throws IOException {
        join.done();
    }

    @Override
    public String redactedConfig() throws IOException {
        try {
            return parse(etc.resolve(FILE)).redacted();
        } catch (YamlException e) { // its message may quote a part of a secret
            throw new IOException("it is not valid YAML");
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

    /** Asked of the kernel each time: an address may change while the agent runs. */
    private List<String> addresses() {
        if (findsAddresses()) {
            return addressOrder.inOrder(machine.addresses());
        }
        return description.addresses().isEmpty() ? List.of(description.bind()) : description.addresses();
    }

    /** Whether the operator's file names no address, so that those of the machine count. */
    private boolean findsAddresses() {
        return description.addresses().isEmpty()
                && IpLiteral.parse(description.bind()).orElseThrow().isAnyLocalAddress();
    }

    /** Address by address: whoever can store only a few keeps every transport, and loses the last addresses. */
    private List<Endpoint> endpoints() {
        List<String> transports = transports();
        return addresses().stream()
                .flatMap(ip -> transports.stream()
                        .map(name -> new Endpoint(name, ip, description.ports().of(name))))
                .toList();
    }

    private static HostConfig read(Path file) throws IOException {
        try {
            BowlineYaml yaml = parse(file);
            HostConfig description = yaml.read();
            yaml.warnings().forEach(warning -> LOG.warn("{} {}; it is ignored", SHOWN, warning));
            return description;
        } catch (YamlException e) {
            throw new IllegalArgumentException(SHOWN + " " + e.getMessage());
        }
    }

    private static BowlineYaml parse(Path file) throws IOException {
        return new BowlineYaml(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
    }

    private static OsRelease osRelease(Path file) {
        try {
            return OsRelease.read(file);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read; set osRelease in etc/bowline.yaml", file, e);
            return new OsRelease("linux", "");
        }
    }

    private static String shortVersion(Version version) {
        return version.getMajor() + "." + version.getMinor() + "." + version.getMicro();
    }
}
