package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.bowline.api.Refusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiedVoterTest {
    @TempDir
    private Path data;

    @Test
    void aCopiedLeaderRefusesChanges() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b", "c")) {
            GroupHost a = hosts.get("a");
            a.stop();
            hosts.get("b").seeInGroup(a.id(), a.view().id());
            hosts.get("c").seeInGroup(a.id(), a.view().id());

            a.start();

            assertThat(TestGroup.refusal(() -> a.write("three"))).isEqualTo(Refusal.HOST_COPIED);
            assertThat(TestGroup.refusal(() -> a.group().setDesiredVoters(Set.of(a.id()))))
                    .isEqualTo(Refusal.HOST_COPIED);
            assertThat(TestGroup.refusal(() -> a.group().takeOver(GroupHost.ANNA)))
                    .isEqualTo(Refusal.HOST_COPIED);
            assertThat(a.presence.isReplaced()).isTrue();
            assertThat(a.texts()).containsExactlyInAnyOrder("one", "two");
        }
    }
}
