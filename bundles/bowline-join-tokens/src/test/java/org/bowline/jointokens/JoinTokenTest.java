package org.bowline.jointokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.JoinConfig;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.plan.Approval;
import org.bowline.base.hash.Sha256;
import org.bowline.jointokens.shell.JoinTokenCommands;
import org.bowline.pairing.TokenPairing;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links hosts through the real pairing module. */
class JoinTokenTest {
    private static final long HOUR = 3600;
    private static final Actor OPERATOR = new Actor("operator", "rest");

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final List<LoopbackPeers> open = new ArrayList<>();
    private volatile Instant now = Instant.parse("2026-11-24T12:00:00Z");

    @TempDir
    private Path data;

    private Agent a;
    private Agent b;

    private final class Agent {
        final TestIdentity identity;
        final MemoryAudit audit;
        final TestHost host;
        final MemoryGroup group;
        final LoopbackPeers peers;
        final MemoryPresence presence;
        TokenPairing pairing;
        JoinTokens tokens;

        Agent(String name) throws IOException {
            this(name, new TestIdentity());
        }

        Agent(String name, TestIdentity identity) throws IOException {
            this.identity = identity;
            audit = new MemoryAudit(identity.id());
            MemoryTrust trust = new MemoryTrust();
            Endpoint at = network.reserve();
            host = TestHost.linkable(name, data.resolve(name), at);
            group = new MemoryGroup(
                    world, new Member(identity.id(), identity.key(), host.facts(), 0), trust, identity::sign);
            peers = new LoopbackPeers(network.join(at, identity, trust), trust);
            open.add(peers);
            presence = new MemoryPresence(board, identity.id(), host.bootId());
            restartPairing();
        }

        void restartPairing() {
            pairing = new TokenPairing(identity, host, group, peers, presence, audit);
            peers.host(pairing);
            startModule();
        }

        /** Returns a component whose wait for the other modules has already ended. */
        AutomaticJoin automaticJoin(AtomicLong nanos) {
            AutomaticJoin automatic = new AutomaticJoin(pairing, host, group, nanos::get);
            nanos.addAndGet(Duration.ofSeconds(121).toNanos());
            return automatic;
        }

        void startModule() {
            tokens = new JoinTokens(pairing, host, group, audit, () -> now);
            pairing.authority = tokens;
        }

        void startLink(JoinConfig join) throws IOException {
            JoinConfig.Leader leader = join.leaders().get(0);
            byte[] secret = join.secret().getBytes(StandardCharsets.US_ASCII);
            pairing.link(join.name(), secret, leader.endpoint(), leader.pin(), OPERATOR);
        }

        LinkView.Operation ended() {
            return await().until(
                            () -> pairing.link().last().orElseThrow(),
                            link -> link.status().finished());
        }
    }

    @BeforeEach
    void startHosts() throws IOException {
        a = new Agent("a");
        b = new Agent("b");
    }

    @AfterEach
    void stopHosts() throws IOException {
        for (LoopbackPeers peers : open) {
            peers.close();
        }
    }

    @Test
    void aRetryDoesNotConsumeAUse() throws IOException {
        JoinConfig join = create("rack", 1);
        String hash = Sha256.hex(join.secret().getBytes(StandardCharsets.US_ASCII));
        a.group.commit(a.tokens.use("rack", hash, false).commit());

        a.group.commit(a.tokens.use("rack", hash, true).commit());

        assertThat(a.tokens.list()).extracting(JoinTokens.Row::usesLeft).containsExactly(0);
        assertThat(refusal(() -> a.tokens.use("rack", hash, false))).isEqualTo(Refusal.JOIN_TOKEN_REFUSED);
    }

    @Test
    void aTheftRevokesTheEarlierTokensAndBansTheHostsKey() throws IOException {
        JoinConfig earlier = create("earlier", 5);
        StolenHost stolen = new StolenHost(b.identity.id(), "b", "edge", true);
        a.group.commit(Commit.of(
                OPERATOR,
                a.group
                        .slice(StolenHost.SLICE, StolenHost.class)
                        .put(stolen.host().value(), stolen)));
        JoinConfig later = create("later", 5);
        Agent c = new Agent("c");

        assertThat(refusalDetail(link(c, earlier))).contains("stolen");
        assertThat(link(b, later).toString()).contains("no longer accepts the key of b");
        assertThat(link(c, later).status()).isEqualTo(Status.COMPLETED);
        assertThat(a.pairing.hosts()).extracting(HostRow::name).containsExactly("a", "c");
    }

    @Test
    void aTokenLinksAsManyHostsAsItHasUses() throws IOException {
        JoinConfig join = create("rack", 2);
        Agent c = new Agent("c");
        Agent d = new Agent("d");

        assertThat(link(b, join).status()).isEqualTo(Status.COMPLETED);
        assertThat(link(c, join).status()).isEqualTo(Status.COMPLETED);

        assertThat(refusalDetail(link(d, join))).isEqualTo("The join token has no uses left");
        assertThat(a.pairing.hosts()).extracting(HostRow::name).containsExactly("a", "b", "c");
        assertThat(b.tokens.list())
                .extracting(JoinTokens.Row::usesLeft, JoinTokens.Row::state)
                .containsExactly(tuple(0, JoinTokens.State.USED_UP));
    }

    @Test
    void onlyOneHostWinsARaceForTheLastUse() throws IOException {
        JoinConfig join = create("rack", 1);
        List<Agent> racers = List.of(b, new Agent("c"), new Agent("d"), new Agent("e"));

        for (Agent racer : racers) {
            racer.startLink(join);
        }

        assertThat(racers).extracting(racer -> racer.ended().status()).containsOnlyOnce(Status.COMPLETED);
        assertThat(a.pairing.hosts()).hasSize(2);
    }

    @Test
    void aTokenSurvivesALeaderRestartButStillExpires() throws IOException {
        JoinConfig join = create("rack", 2);
        a.startModule();
        now = now.plusSeconds(HOUR - 1);
        assertThat(link(b, join).status()).isEqualTo(Status.COMPLETED);

        now = now.plusSeconds(1);

        assertThat(refusalDetail(link(new Agent("c"), join)))
                .startsWith("The join token expired at 2026-11-24T13:00:00Z");
    }

    @Test
    void settingTheClockBackDoesNotExtendAToken() throws IOException {
        JoinConfig join = create("rack", 1);

        now = now.plusSeconds(-365 * 24 * HOUR);

        assertThat(refusalDetail(link(b, join))).contains("the leader's clock shows 2025-11-24");
    }

    @Test
    void aRevokedTokenAndAWrongSecretGetTheSameResponse() throws IOException {
        JoinConfig join = create("rack", 5);
        String wrong = refusalDetail(link(b, new JoinConfig("rack", "x".repeat(22), join.leaders())));

        a.tokens.revoke("rack", OPERATOR);

        assertThat(refusalDetail(link(b, join))).isEqualTo(wrong).contains("revoked");
        assertThat(a.audit.events())
                .filteredOn(act -> act.outcome() == AuditEvent.Outcome.DONE)
                .extracting(AuditEvent::action)
                .contains("link.join-token-create", "link.join-token-revoke");
        assertThat(refusal(() -> a.tokens.revoke("rack", OPERATOR))).isEqualTo(JoinTokens.JOIN_TOKEN_UNKNOWN);
    }

    @Test
    void theReplicatedTokenHashCannotLinkAHost() throws IOException {
        JoinConfig join = create("rack", 5);
        link(b, join);
        var stored = b.group
                .slice("join-tokens", JoinTokens.StoredJoinToken.class)
                .get("rack")
                .orElseThrow()
                .value();

        assertThat(stored.toString()).doesNotContain(join.secret());
        assertThat(refusalDetail(link(new Agent("c"), new JoinConfig("rack", stored.sha256(), join.leaders()))))
                .contains("mistyped");
        assertThat(refusal(() -> b.tokens.create("mine", 1, 1, OPERATOR))).isEqualTo(Refusal.USE_THE_LEADER);
    }

    @Test
    void aRefusedTokenLeavesAHostStandalone() throws IOException {
        assertThat(refusal(() -> create("Rack 7", 1))).isEqualTo(JoinTokens.JOIN_TOKEN_INVALID);
        assertThat(refusal(() -> create("rack", 0))).isEqualTo(JoinTokens.JOIN_TOKEN_INVALID);
        assertThat(refusal(() -> a.tokens.create("rack", 0, 1, OPERATOR))).isEqualTo(JoinTokens.JOIN_TOKEN_INVALID);
        assertThat(a.pairing.leader().leading()).isFalse();

        create("rack", 1);
        assertThat(refusal(() -> create("rack", 1))).isEqualTo(JoinTokens.JOIN_TOKEN_EXISTS);
    }

    @Test
    void aHostTriesItsLeadersUntilOneAdmitsIt() throws IOException {
        JoinConfig join = create("rack", 1);
        JoinConfig.Leader off = new JoinConfig.Leader(network.reserve(), a.identity.id());
        b.host.setJoinConfig(new JoinConfig(
                "rack", join.secret(), List.of(off, join.leaders().get(0))));
        a.pairing.stopLeading(Approval.ANY, OPERATOR);
        AtomicLong nanos = new AtomicLong();
        AutomaticJoin automatic = new AutomaticJoin(b.pairing, b.host, b.group, nanos::get);
        automatic.round();
        assertThat(b.pairing.link().operations())
                .as("the host waits for its content module")
                .isEmpty();
        nanos.addAndGet(Duration.ofSeconds(121).toNanos());

        assertThat(automatic.round()).isZero();
        assertThat(b.ended().reason()).map(Reason::refusal).contains(Refusal.LEADER_UNREACHABLE);
        assertThat(automatic.round()).isPositive();
        assertThat(b.ended().reason()).map(Reason::refusal).contains(Refusal.NOT_LEADING);
        a.pairing.startLeading(OPERATOR);
        nanos.addAndGet(automatic.round().toNanos());
        automatic.round();
        b.ended();
        automatic.round();
        assertThat(b.ended().status()).isEqualTo(Status.COMPLETED);
        assertThat(b.host.join()).isPresent();

        automatic.round();
        assertThat(b.host.join()).isEmpty();
        assertThat(b.pairing.link().operations()).hasSize(4);
    }

    @Test
    void aRefusedCloneDoesNotTakeThePlaceOfItsOriginalLater() throws IOException {
        JoinConfig join = create("rack", 5);
        Agent clone = new Agent("clone", b.identity);
        b.startLink(join);
        b.ended();
        clone.host.setJoinConfig(join);
        AtomicLong nanos = new AtomicLong();
        AutomaticJoin automatic = clone.automaticJoin(nanos);
        automatic.round();
        assertThat(clone.ended().reason()).map(Reason::refusal).contains(Refusal.HOST_COPIED);

        nanos.addAndGet(Duration.ofHours(1).toNanos());
        automatic.round();
        assertThat(clone.pairing.link().operations()).hasSize(1);
        clone.restartPairing();
        clone.automaticJoin(nanos).round();
        assertThat(clone.pairing.link().operations()).isEmpty();

        Agent withNewKey = new Agent("clone");
        withNewKey.host.setJoinConfig(join);
        withNewKey.automaticJoin(nanos).round();
        assertThat(withNewKey.ended().status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aRefusedCloneMarksItsTokenAsUsedWhenItBecomesALeader() throws IOException {
        JoinConfig join = create("rack", 5);
        Agent clone = new Agent("clone", b.identity);
        link(b, join);
        clone.host.setJoinConfig(join);
        AutomaticJoin automatic = clone.automaticJoin(new AtomicLong());
        automatic.start();
        try {
            await().untilAsserted(() ->
                    assertThat(clone.host.data().resolve("join-tokens")).isDirectoryContaining("glob:**/refused-*"));

            clone.pairing.startLeading(OPERATOR);

            await().until(() -> clone.host.join().isEmpty());
        } finally {
            automatic.stop();
        }
    }

    @Test
    void theShellCreatesATokenAsYamlListsItAndRevokesIt() throws Exception {
        CommandRunner shell = new CommandRunner(List.of(JoinTokenCommands.class.getClasses()), a.tokens);
        assertThat(shell.run("join-token:create", "rack-7", "--uses", "0").code())
                .isEqualTo(2);

        String yaml = shell.run("join-token:create", "rack-7", "--uses", "3").out();

        assertThat(yaml.replaceAll("(?m)^#.*\n", "")).startsWith("join:").contains("token: rack-7.");
        assertThat(shell.run("join-token:list", "--no-format", "-c", "name,left")
                        .out())
                .isEqualTo("rack-7\t3\n");
        assertThat(shell.run("join-token:revoke", "rack-7").code()).isZero();
        assertThat(a.tokens.list()).isEmpty();
    }

    private static RefusalType refusal(ThrowingCallable action) {
        return catchThrowableOfType(RefusedException.class, action).refusal();
    }

    private JoinConfig create(String name, int uses) throws IOException {
        String yaml = a.tokens.create(name, 1, uses, OPERATOR).yaml();
        String secret = yaml.replaceAll("(?s).*token: " + name + "\\.(\\S+).*", "$1");
        return new JoinConfig(
                name,
                secret,
                List.of(new JoinConfig.Leader(a.host.facts().endpoints().get(0), a.identity.id())));
    }

    private static LinkView.Operation link(Agent agent, JoinConfig join) throws IOException {
        agent.startLink(join);
        return agent.ended();
    }

    private static String refusalDetail(LinkView.Operation link) {
        assertThat(link.reason()).map(Reason::refusal).contains(Refusal.JOIN_TOKEN_REFUSED);
        return link.reason().orElseThrow().detail();
    }
}
