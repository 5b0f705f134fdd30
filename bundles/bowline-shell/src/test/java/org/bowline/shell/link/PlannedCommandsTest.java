package org.bowline.shell.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LeaderView;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the commands that show a plan and ask for confirmation. */
class PlannedCommandsTest {
    private final FakePairing pairing = new FakePairing();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(TestShell.commands("link", "host"), pairing);
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void takeoverShowsItsPlanAndChangesNothingWithoutConfirmation() throws Exception {
        Ran result = shell.run("", "link:takeover");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEqualTo("TAKE_OVER\nalpha: Is notified of TAKE_OVER.\nUnchanged: All content.\n");
        assertThat(result.error()).contains(" -y ");
        assertThat(shell.run("", "link:takeover", "--dry-run").code()).isZero();
        assertThat(pairing.acts).isEmpty();
    }

    @Test
    void skippingThePromptGivesOnlyTheNamedConsents() throws Exception {
        pairing.consents.addAll(List.of("one", "two"));

        Ran refused = shell.run("", "link:takeover", "-y", "--accept", "one");

        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.out()).contains("Needs consent (two): A risk");
        assertThat(pairing.acts).isEmpty();
        assertThat(shell.run("", "link:takeover", "-y", "--accept", "one,two").code())
                .isZero();
    }

    @Test
    void takeoverRunsAsTheCaller() throws Exception {
        Ran result = shell.run("", "link:takeover", "-y");

        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("host:list");
        assertThat(pairing.acts).containsExactly("take over by local");
    }

    @Test
    void aRefusedPlanIsNotExecutedAndSetsTheExitCode() throws Exception {
        pairing.cannotTakeOver = Optional.of(new Reason(Refusal.LEADER_REACHABLE, "beta answered 3 s ago."));

        Ran result = shell.run("", "link:takeover", "-y");

        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).startsWith("The leader is not considered lost: beta answered 3 s ago.");
        assertThat(shell.run("", "link:takeover", "--dry-run").code()).isEqualTo(5);
        assertThat(pairing.acts).isEmpty();
    }

    @Test
    void jsonOutputContainsOnlyThePlan() throws Exception {
        JsonNode plan = json(shell.run("", "link:takeover", "-y", "-o", "json"));

        assertThat(plan.get("fingerprint").asString()).hasSize(32);
        assertThat(plan.at("/changes/0/subject").asString()).isEqualTo("alpha");
        assertThat(plan.at("/stays/0").asString()).isEqualTo("All content.");
        assertThat(plan.get("refused").isNull()).isTrue();
        assertThat(pairing.acts).hasSize(1);
        assertThat(shell.run("", "link:takeover", "--dry-run", "-o", "yaml").out())
                .startsWith("title: \"TAKE_OVER\"\nchanges:\n");
    }

    @Test
    void anInvalidOptionChangesNothing() throws Exception {
        assertThat(shell.run("", "link:takeover", "-y", "-o", "xml").code()).isEqualTo(2);
        assertThat(shell.run("", "link:takeover", "-y", "--nonsense").code()).isEqualTo(2);
        assertThat(pairing.acts).isEmpty();
    }

    @Test
    void onlyAChallengedLeaderYields() throws Exception {
        assertThat(shell.run("", "link:follow", "-y").code()).isEqualTo(5);
        assertThat(pairing.acts).isEmpty();
        pairing.challenge = Optional.of(new LeaderView.Challenge(FakePairing.OTHER, "beta", "192.0.2.2", 2, 1, 4));

        Ran result = shell.run("", "link:follow", "-y");

        assertThat(result.out()).contains("link:aside");
        assertThat(pairing.acts).containsExactly("yield");
    }

    @Test
    void aClonedHostGetsANewIdentityOnceConfirmed() throws Exception {
        assertThat(shell.run("", "link:new-identity").code()).isEqualTo(2);
        assertThat(pairing.acts).isEmpty();

        Ran result = shell.run("", "link:new-identity", "-y");

        assertThat(result.out()).contains("new identity");
        assertThat(pairing.acts).containsExactly("new identity by local");
    }

    @Test
    void onlyAnUnreachableHostCanBeForgotten() throws Exception {
        HostRow beta = FakePairing.row(FakePairing.OTHER, "beta", false, false);
        pairing.rows = List.of(FakePairing.moved(beta, "198.51.100.9"));
        assertThat(shell.run("", "link:unlink", "beta", "--forget", "-y").error())
                .startsWith("The host is still reachable: beta answers.");
        pairing.rows = List.of(beta);
        assertThat(shell.run("", "link:unlink", "beta", "--forget", "--dry-run").code())
                .isZero();
        assertThat(pairing.acts).isEmpty();

        Ran result = shell.run("", "link:unlink", "--forget", "-y", "beta");

        assertThat(result.out()).contains("beta was removed");
        assertThat(pairing.acts).containsExactly("forget " + FakePairing.OTHER);
        assertThat(shell.run("", "link:unlink", "--forget", "-y").code()).isEqualTo(2);
        assertThat(shell.run("", "link:unlink", "beta", "gamma", "-y").code()).isEqualTo(2);
    }

    @Test
    void unlinkFindsAFollowerByNameAddressOrId() throws Exception {
        pairing.rows = List.of(
                FakePairing.row(FakePairing.SELF, "alpha", true, true),
                FakePairing.row(FakePairing.OTHER, "beta", false, false));

        assertThat(shell.run("", "link:unlink", "beta", "--dry-run").code()).isZero();
        assertThat(pairing.acts).isEmpty();
        assertThat(shell.run("", "link:unlink", "beta").code()).isEqualTo(2);
        assertThat(shell.run("", "link:unlink", "beta", "-y").code()).isZero();
        assertThat(shell.run("", "link:unlink", "192.0.2.2", "-y").code()).isZero();
        assertThat(shell.run("", "link:unlink", "gamma", "-y").code()).isEqualTo(4);

        assertThat(pairing.acts).containsExactly("unlink " + FakePairing.OTHER, "unlink " + FakePairing.OTHER);
    }

    @Test
    void anAmbiguousHostNameIsAUsageError() throws Exception {
        HostRow row = FakePairing.row(FakePairing.OTHER, "twin", false, false);
        pairing.rows = List.of(row, row);

        assertThat(shell.run("", "link:unlink", "twin", "-y").code()).isEqualTo(2);
    }

    @Test
    void unlinkWithoutAnArgumentUnlinksThisHostIfItIsAFollower() throws Exception {
        assertThat(shell.run("", "link:unlink", "-y").code()).isEqualTo(5);
        pairing.follower = true;
        assertThat(shell.run("", "link:unlink", "-y").code()).isZero();
        assertThat(pairing.acts).containsExactly("unlink self");
    }

    @Test
    void stopIsRefusedWhileTheLeaderHasFollowers() throws Exception {
        pairing.leading = true;
        pairing.rows = List.of(
                FakePairing.row(FakePairing.SELF, "alpha", true, true),
                FakePairing.row(FakePairing.OTHER, "beta", false, false));

        Ran result = shell.run("", "link:stop", "-y");

        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).contains("beta follows.").contains("Unlink all followers first.");
        pairing.rows = List.of(pairing.rows.get(0));
        assertThat(shell.run("", "link:stop", "-y").code()).isZero();
        assertThat(shell.run("", "link:stop", "-y").code()).isEqualTo(5);
    }

    private static JsonNode json(Ran result) throws Exception {
        assertThat(result.code()).as(result.error()).isZero();
        return new ObjectMapper().readTree(result.out());
    }
}
