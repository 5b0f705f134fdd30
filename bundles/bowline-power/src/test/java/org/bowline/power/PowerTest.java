package org.bowline.power;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;

class PowerTest {
    private static final HostId SELF = new HostId("a".repeat(26));
    private static final HostId B = new HostId("b".repeat(26));
    private static final HostId C = new HostId("c".repeat(26));

    @Test
    void warnsOnlyIfTheGroupHasNoQuorumWithoutThisHost() {
        assertThat(warnings(Set.of(SELF), Set.of())).singleElement().asString().contains("only leader");
        assertThat(warnings(Set.of(SELF, B, C), Set.of(C)))
                .singleElement()
                .asString()
                .contains("no quorum");
        assertThat(warnings(Set.of(SELF, B, C), Set.of())).isEmpty();
        assertThat(warnings(Set.of(B), Set.of())).isEmpty();
    }

    private static List<String> warnings(Set<HostId> voters, Set<HostId> unreachable) {
        List<Member> members = Stream.of(SELF, B, C)
                .map(id -> new Member(
                        id, "key", TestHost.linkable("edge", Path.of("data")).facts(), 1))
                .toList();
        return Power.warnings(new GroupView(
                "group",
                1,
                SELF,
                voters.contains(SELF),
                Optional.empty(),
                voters,
                members,
                1,
                FeedState.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                unreachable));
    }
}
