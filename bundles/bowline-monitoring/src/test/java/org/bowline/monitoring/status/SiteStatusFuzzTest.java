package org.bowline.monitoring.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.monitoring.health.SiteProblems;
import org.bowline.monitoring.health.TestSiteProblems;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes the requests and responses of {@code site-status/1}, and checks that only voters are believed. A message is
 * framed after it has been altered, because a wrong length would keep it from the parser.
 */
class SiteStatusFuzzTest {
    private static final byte[] REQUEST = "SUMMARIES \"\"".getBytes(StandardCharsets.UTF_8);

    private final MemoryGroup.World world = new MemoryGroup.World();
    private final MemoryPresence.Board board = new MemoryPresence.Board();

    private Machine leader;
    private Machine worker;

    private final class Machine {
        final Member member;
        final MemoryGroup group;
        final SiteProblems problems;

        Machine(String name, Path folder) {
            TestIdentity identity = new TestIdentity();
            member = new Member(
                    identity.id(),
                    identity.key(),
                    TestHost.linkable(name, folder).facts(),
                    0);
            group = new MemoryGroup(world, member);
            problems = new SiteProblems(group, new MemoryPresence(board, member.id(), "boot"));
        }

        /** Returns a reader that gets these bytes from any host that it asks. */
        SiteStatusReader receiving(byte[] response) {
            return new SiteStatusReader(group, ScriptedChannel.peers(Fuzz.framed(response)), problems);
        }

        byte[] respond(byte[] request) throws IOException {
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            receiving(new byte[0])
                    .handle(new ScriptedChannel(new ByteArrayInputStream(Fuzz.framed(request)), response));
            return Arrays.copyOfRange(response.toByteArray(), Integer.BYTES, response.size());
        }
    }

    private static final class ShopIsDown implements SiteCheck {
        @Override
        public List<Finding> problems() {
            return List.of(
                    new Finding("shop", new Reason("shop is down. No pod runs", "Wait."), "/applications", true));
        }

        @Override
        public Optional<AreaSummary> summary() {
            return Optional.of(new AreaSummary(Area.APPLICATIONS, State.DOWN, "1 application", "1 down", "shop"));
        }
    }

    @BeforeEach
    void link(@TempDir Path folder) throws IOException {
        leader = new Machine("alpha", folder);
        worker = new Machine("beta", folder);
        leader.group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(worker.member)));
        worker.group.follow(leader.group.invitation(worker.member.id()));
        TestSiteProblems.run(leader.problems, List.of(new ShopIsDown()));
    }

    @Test
    void survivesFuzzedRequests() {
        Fuzz.feed(request -> leader.respond(request).length, REQUEST);
    }

    @Test
    void survivesFuzzedResponses() throws IOException {
        byte[] honest = leader.respond(REQUEST);
        assertThat(worker.receiving(honest).read().state()).isEqualTo(State.DOWN);

        Fuzz.feed(response -> worker.receiving(response).read(), honest);
    }

    @Test
    void aResponseWithoutLostHostsIsAccepted() throws IOException {
        String honest = new String(leader.respond(REQUEST), StandardCharsets.UTF_8);
        String older = honest.replace(",\"lostHosts\":[]", "");
        assertThat(older).isNotEqualTo(honest);

        assertThat(worker.receiving(older.getBytes(StandardCharsets.UTF_8))
                        .read()
                        .state())
                .isEqualTo(State.DOWN);
    }

    @Test
    void aWorkerIsNeitherAskedNorResponds() throws IOException {
        byte[] summaries = leader.respond(REQUEST);
        board.reachable(leader.member.id(), false);

        assertThat(worker.receiving(summaries).read().areas())
                .extracting(AreaSummary::state)
                .containsOnly(State.UNKNOWN);
        assertThatIOException().isThrownBy(() -> worker.respond(REQUEST));
    }
}
