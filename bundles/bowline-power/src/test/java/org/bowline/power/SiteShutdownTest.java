package org.bowline.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.plan.Approval;
import org.bowline.power.PowerProtocol.Request;
import org.bowline.power.PowerProtocol.Step;
import org.bowline.power.SiteShutdown.Outcome;
import org.bowline.power.SiteShutdown.Target;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestConfig;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteShutdownTest {
    private static final Actor ADMIN = new Actor("ann", "rest");

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final List<Machine> machines = new ArrayList<>();

    @TempDir
    private Path base;

    /** A host that follows the first host. */
    private final class Machine {
        final TestIdentity identity = new TestIdentity();
        final MemoryAudit audit = new MemoryAudit(identity.id());
        final FakeClusters clusters = new FakeClusters();
        final MemoryGroup group;
        final LoopbackPeers peers;
        final SiteShutdown shutdown;

        /** @param program replaces {@code systemd-run} */
        Machine(String name, boolean apply, String program) throws IOException {
            Path root = base.resolve(name);
            Path programs = Files.createDirectories(root.resolve("usr/bin"));
            Files.createSymbolicLink(programs.resolve("systemd-run"), Path.of("/usr/bin", program));
            MemoryTrust trust = new MemoryTrust();
            Endpoint endpoint = network.reserve();
            TestHost host = TestHost.linkable(name, root, endpoint);
            Member self = new Member(identity.id(), identity.key(), host.facts(), 0);
            group = new MemoryGroup(world, self, trust);
            peers = new LoopbackPeers(network.join(endpoint, identity, trust), trust);
            Power.Config config = TestConfig.of(Power.Config.class, Map.of("apply", apply, "root", root.toString()));
            Power power = new Power(config, host, group, clusters, audit);
            peers.host(new PowerProtocol(power, group));
            shutdown = new SiteShutdown(power, group, peers, clusters, audit);
            if (!machines.isEmpty()) {
                MemoryGroup leader = machines.get(0).group;
                leader.commit(Commit.of(ADMIN, new Change.Admit(self)));
                group.follow(leader.invitation(identity.id()));
            }
            machines.add(this);
        }
    }

    @AfterEach
    void close() throws IOException {
        for (Machine machine : machines) {
            machine.peers.close();
        }
    }

    @Test
    void aFailureOnOneHostIsReportedAndTheOthersPowerOff() throws IOException {
        Machine leader = new Machine("a", true, "true");
        Machine managed = new Machine("b", true, "true");
        new Machine("c", false, "true");
        new Machine("d", true, "false");
        new Machine("e", true, "true").peers.close();

        Approval approval = Approval.of(leader.shutdown.plan(ADMIN));
        List<Target> hosts = leader.shutdown.run("all hosts", approval, ADMIN).hosts();

        assertThat(hosts).extracting(Target::name).containsExactly("b", "c", "d", "e", "a");
        assertThat(hosts)
                .extracting(Target::outcome)
                .containsExactly(
                        Outcome.POWERS_OFF,
                        Outcome.STAYS_ON,
                        Outcome.STAYS_ON,
                        Outcome.UNREACHABLE,
                        Outcome.POWERS_OFF);
        assertThat(hosts.subList(1, 4)).extracting(Target::fix).doesNotContain("");
        assertThat(managed.audit.events()).extracting(AuditEvent::actor).containsExactly(ADMIN);
        assertThat(leader.audit.events()).extracting(AuditEvent::action).endsWith("site.poweroff");
    }

    @Test
    void aHostThatWasNotInTheConfirmedPlanIsNotShutDown() throws IOException {
        Machine leader = new Machine("a", true, "true");
        Approval approval = Approval.of(leader.shutdown.plan(ADMIN));
        Machine late = new Machine("b", true, "true");

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> leader.shutdown.run("all hosts", approval, ADMIN))
                .matches(refused -> refused.refusal() == Refusal.PLAN_CHANGED);
        assertThat(late.audit.events()).isEmpty();
    }

    @Test
    void aFollowerCannotShutDownAnotherHost() throws IOException {
        Machine leader = new Machine("a", true, "true");
        Machine follower = new Machine("b", true, "true");

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> follower.shutdown.run("all hosts", Approval.ANY, ADMIN))
                .matches(refused -> refused.refusal() == Refusal.USE_THE_LEADER);
        for (Step step : Step.values()) {
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(
                            () -> PowerProtocol.send(follower.peers, leader.identity.id(), new Request(step, ADMIN)))
                    .matches(refused -> refused.refusal() == Refusal.USE_THE_LEADER);
        }
        assertThat(leader.audit.events()).isEmpty();
        assertThat(leader.clusters.suspended).isFalse();
    }
}
