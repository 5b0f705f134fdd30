package org.bowline.testkit;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.JoinConfig;

/** A host whose facts and directory are chosen by the test. The facts can be changed later. */
public final class TestHost implements Host {
    private final Path data;
    private final String given;
    private final String bootId;
    private volatile HostFacts facts;
    private volatile Optional<JoinConfig> join = Optional.empty();

    public TestHost(Path data, HostFacts facts) {
        this(data, facts, UUID.randomUUID().toString());
    }

    /** Creates a host with the given {@link #bootId}. */
    public TestHost(Path data, HostFacts facts, String bootId) {
        this.data = data;
        this.bootId = bootId;
        this.given = facts.name();
        this.facts = facts;
    }

    /**
     * Returns a host that is eligible for linking. It runs Debian 12 and is in agent mode, with multi-node and airgap
     * enabled.
     */
    public static TestHost linkable(String name, Path data, Endpoint... endpoints) {
        return new TestHost(data, linkableFacts(name, endpoints));
    }

    /** Returns the facts of a {@link #linkable} host. */
    public static HostFacts linkableFacts(String name, Endpoint... endpoints) {
        return new HostFacts(
                name,
                "0.1.0",
                DeploymentMode.AGENT,
                "debian",
                "12",
                true,
                HostFacts.AIRGAP,
                List.of(endpoints),
                5080,
                "");
    }

    /** Replaces the host's facts. */
    public void describe(HostFacts next) {
        facts = next;
    }

    /** Configures a join token. */
    public void setJoinConfig(JoinConfig config) {
        join = Optional.of(config);
    }

    @Override
    public Optional<JoinConfig> join() {
        return join;
    }

    @Override
    public void markJoined() {
        join = Optional.empty();
    }

    @Override
    public HostFacts facts() {
        return facts;
    }

    @Override
    public void prefer(String transport) {
        if (!transports().contains(transport)) {
            throw new IllegalArgumentException("this host does not offer the transport " + transport);
        }
        facts = facts.withEndpoints(facts.endpoints().stream()
                .sorted(Comparator.comparing(at -> !at.transport().equals(transport)))
                .toList());
    }

    /** An empty name restores the host's original name. */
    @Override
    public void rename(String name) {
        HostFacts now = facts;
        facts = new HostFacts(
                name.isEmpty() ? given : name,
                now.version(),
                now.deploymentMode(),
                now.osId(),
                now.osVersionId(),
                now.multiNode(),
                now.installationMode(),
                now.endpoints(),
                now.uiPort(),
                now.workload());
    }

    @Override
    public Path data() {
        return data;
    }

    @Override
    public String bootId() {
        return bootId;
    }

    @Override
    public String redactedConfig() {
        return "name: " + facts().name() + "\n";
    }
}
