package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.volumes.control.Fixtures.assertRefused;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.testkit.CommandRunner;
import org.bowline.volumes.control.VolumeIndex.Fault;
import org.bowline.volumes.control.VolumeIndex.Use;
import org.bowline.volumes.control.VolumeIndex.Volume;
import org.bowline.volumes.shell.VolumeCommands;
import org.bowline.volumes.state.Snapshot.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeEraserApiIT extends VolumeScenario {
    private final AtomicBoolean slow = new AtomicBoolean(true);

    @BeforeEach
    void deleteClaim() {
        claim().delete();
        SERVER.awaitState(state -> state.claims().in(namespace).isEmpty());
    }

    /** Erases the original volume on a host that makes no progress once the deletion is recorded. */
    private Path erasePartly() {
        Path remains = b.local.data(original.volume()).getParent();
        b.agent.peers.host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return b.hosts.protocol();
            }

            @Override
            public void handle(Channel channel) throws IOException {
                if (slow.get() && a.records.get(original.claim()).orElseThrow().erased()) {
                    Rpc.serve(channel, (client, request) -> false);
                } else {
                    b.hosts.handle(channel);
                }
            }
        });
        assertRefused(VolumeEraser.NOT_ERASED, () -> a.service.erase(original.volume(), USER));
        slow.set(false);
        return remains;
    }

    @Test
    void noFileIsTouchedUntilTheDeletionIsRecorded() {
        erasePartly();

        assertThat(rows(original)).hasContent("first");
    }

    @Test
    void aNewClaimDoesNotGetAPartlyErasedVolume() throws IOException {
        Path remains = erasePartly();
        assertThat(a.reader.recorded().all()).extracting(Volume::use).containsExactly(Use.REPLACED);

        Source next = createVolume("data");
        a.service.erase(original.volume(), USER);

        assertThat(remains).doesNotExist();
        assertThat(rows(next)).exists();
        await().untilAsserted(() ->
                assertThat(a.reader.recorded().all()).extracting(Volume::source).containsExactly(next));
    }

    @Test
    void aClaimThatRefersToAPartlyErasedVolumeIsReported() throws IOException {
        erasePartly();

        var claim = Fixtures.pending(original.claim(), "b");
        claim.getSpec().setVolumeName(original.volume());
        api.resource(claim).create();

        assertThat(a.reader.live().volumes().all()).extracting(Volume::fault).containsExactly(Fault.MISSING);
    }

    @Test
    void aVolumeOnAnUnlinkedHostIsNotReportedAsErased() throws Exception {
        long link = a.agent.group.view().member(b.id).orElseThrow().link();
        a.agent.group.setDesiredVoters(Set.of(a.id));
        a.agent.group.commit(Commit.of(USER, new Change.Expel(b.id, link)));
        CommandRunner shell = new CommandRunner(List.of(VolumeCommands.Delete.class), a.eraser);

        var result = shell.run("volume:delete", original.volume(), "--confirm", original.claim());

        assertThat(result.out()).contains("from the list").doesNotContain("Erased");
        assertThat(rows(original)).hasContent("first");
    }

    @Test
    void theRefusalForALeftOverClaimNamesTheCommandThatErasesIt() throws Exception {
        api.resource(Fixtures.pending(original.claim(), "b")).create();
        CommandRunner shell = new CommandRunner(List.of(VolumeCommands.Delete.class), a.eraser);

        var result = shell.run("volume:delete", original.volume(), "--confirm", original.claim());

        assertThat(result.error()).contains(original.claim(), "app:uninstall", "--delete-volume");
        assertThat(rows(original)).hasContent("first");
    }
}
