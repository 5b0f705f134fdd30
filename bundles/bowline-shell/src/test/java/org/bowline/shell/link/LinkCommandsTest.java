package org.bowline.shell.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LinkCommandsTest {
    private static final List<Class<?>> COMMANDS = TestShell.commands("link", "host");

    private final FakePairing pairing = new FakePairing();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(COMMANDS, pairing);
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void hostsAsJsonMatchesTheRestApi() throws Exception {
        pairing.rows = List.of(
                FakePairing.row(FakePairing.SELF, "alpha", true, true),
                FakePairing.row(FakePairing.OTHER, "beta", false, false));

        JsonNode items = json(shell.run("", "host:list", "-o", "json")).get("items");

        assertThat(items).hasSize(2);
        assertThat(items.get(0).get("id").asString()).isEqualTo(FakePairing.SELF.value());
        assertThat(items.get(0).get("status").asString()).isEqualTo("ready");
        assertThat(items.get(0).get("role").isNull()).isTrue();
        assertThat(items.get(0).get("lastContact").asString()).isEqualTo("2026-11-24T10:00:00Z");
        assertThat(items.get(1).get("content").get("state").asString()).isEqualTo("synced");
    }

    @Test
    void hostStatesUseTheLabelsOfTheLocalUi() throws Exception {
        HostRow good = FakePairing.row(FakePairing.SELF, "alpha", true, true);
        pairing.rows = List.of(good, FakePairing.moved(good, "192.0.2.9"));

        assertThat(shell.run("", "host:list", "-c", "status,content,health", "--no-format")
                        .out())
                .isEqualTo("Ready\tSynced\tHealthy\nReady\tSynced\tUnhealthy\n");
    }

    @Test
    void hostsAsATableAlignsItsColumnsWithoutColoursInAPipe() throws Exception {
        assertThat(shell.run("", "host:list", "-c", "name,role,here").out())
                .isEqualTo("NAME   ROLE    HERE\nalpha  leader  *\n");
        assertThat(shell.run("", "host:list", "-c", "name,role", "--no-format").out())
                .isEqualTo("alpha\tleader\n");
        assertThat(shell.run("", "host:list | grep alpha").out()).startsWith("192.0.2.1  alpha");
    }

    @Test
    void anUnknownColumnIsAUsageErrorThatNamesTheColumns() throws Exception {
        Ran result = shell.run("", "host:list", "-c", "nme");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.error()).contains("column nme. Available columns: address, name");
    }

    @Test
    void tokenMakesTheHostALeaderAndShowsTheToken() throws Exception {
        assertThat(shell.run("", "link:token", "-o", "csv").code()).isEqualTo(2);
        assertThat(pairing.acts).as("actions after an invalid output format").isEmpty();

        Ran first = shell.run("", "link:token");

        assertThat(first.code()).isZero();
        assertThat(first.out()).contains(FakePairing.TOKEN).contains("bowline link:join");
        assertThat(shell.run("", "link:token", "--no-format").out()).isEqualTo(FakePairing.TOKEN + "\n");
        assertThat(pairing.acts).containsExactly("start by local in shell");
    }

    @Test
    void aLeaderThatCannotGenerateTokensReportsTheReason() throws Exception {
        pairing.leading = true;
        pairing.cannotStart = Optional.of(new Reason(Refusal.MULTI_NODE_DISABLED, "Off on alpha"));

        Ran token = shell.run("", "link:token");

        assertThat(token.code()).isEqualTo(5);
        assertThat(token.error()).contains("Off on alpha", "Set stylus.enableMultiNode");
        assertThat(shell.run("", "link:status").out()).contains("not generating tokens", "Off on alpha");
    }

    @Test
    void joinReadsTheTokenFromStandardInputAndPrintsEachStep() throws Exception {
        Ran result = shell.run(FakePairing.TOKEN + "\n", "link:join", "--wait", "9", "-y");

        assertThat(result.error()).isEmpty();
        assertThat(result.code()).isZero();
        assertThat(result.out())
                .contains("Leader beta")
                .contains(": 1 content item")
                .contains(": the name of 1 content item")
                .contains("ok   Prove the token")
                .contains("Linked.");
        assertThat(pairing.acts).containsExactly("link");
    }

    @Test
    void joinOnAFollowerOnlyReconnectsToItsLeader() throws Exception {
        pairing.follower = true;

        Ran result = shell.run(FakePairing.TOKEN + "\n", "link:join", "--wait", "9", "-y");

        assertThat(result.out()).contains("Reconnected to beta.").doesNotContain("Linked.");
    }

    @Test
    void joinAcceptsATokenSplitIntoLinesOrWords() throws Exception {
        String begin = FakePairing.TOKEN.substring(0, 5);
        String end = FakePairing.TOKEN.substring(5);

        assertThat(shell.run(begin + "\n" + end, "link:join", "-y").code()).isZero();
        assertThat(shell.run("", "link:join", begin, end, "-y").code()).isZero();
        assertThat(pairing.acts).containsExactly("link", "link");
    }

    @Test
    void joinWithoutATerminalRequiresTheYesOption() throws Exception {
        Ran result = shell.run(FakePairing.TOKEN + "\n", "link:join");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.error()).contains("-y");
        assertThat(pairing.acts).isEmpty();
    }

    @Test
    void aFailedCheckSetsTheExitCodeAndChangesNothing() throws Exception {
        Reason other = new Reason(Refusal.OS_DIFFERS, "debian 12 here, ubuntu 24.04 there.");
        pairing.checks = List.of(new LinkPreview.Check("Same OS", "no", Optional.of(other)));

        Ran result = shell.run(FakePairing.TOKEN, "link:join", "-y");

        assertThat(result.code()).isEqualTo(5);
        assertThat(result.error()).isEqualTo("""
                        The hosts run different operating systems: debian 12 here, ubuntu 24.04 there.
                        In agent mode, link only hosts that have the same OS and version.
                        """);
        assertThat(pairing.acts).isEmpty();
    }

    @Test
    void anInvalidTokenIsReportedOnceWithTheFix() throws Exception {
        Ran result = shell.run("garbage\n", "link:join", "-y");

        assertThat(result.code()).isEqualTo(6);
        assertThat(result.error()).isEqualTo("""
                        The token is not valid base64: The text has 7 characters.
                        Copy the whole token again.
                        """);
        assertThat(shell.run("", "link:join", "-y").code()).isEqualTo(6);
    }

    @Test
    void statusNeverShowsTheToken() throws Exception {
        pairing.leading = true;

        Ran result = shell.run("", "link:status", "-o", "json");

        assertThat(json(result).get("leader").get("leading").asBoolean()).isTrue();
        assertThat(result.out()).doesNotContain(FakePairing.TOKEN);
        assertThat(shell.run("", "link:status").out()).startsWith("Leader, generating tokens.");
    }

    @Test
    void statusOfAStandaloneHostSuggestsOnlyPossibleActions() throws Exception {
        assertThat(shell.run("", "link:status").out()).isEqualTo("""
                        Standalone.
                        Lead a group: possible, with link:token.
                        Join a group: possible, with link:join.
                        """);

        pairing.cannotStart = Optional.of(new Reason(Refusal.MULTI_NODE_DISABLED, "Off on alpha"));
        assertThat(shell.run("", "link:status").out())
                .contains("Lead a group: Multi-node is not enabled: Off on alpha. Set stylus.")
                .contains("Join a group: possible, with link:join.");

        pairing.cannotLink = pairing.cannotStart;
        assertThat(shell.run("", "link:status").out())
                .startsWith("Standalone. Multi-node is not enabled: Off on alpha. Set stylus.")
                .doesNotContain("link:token", "link:join");
    }

    @Test
    void statusOfAFollowerShowsAnUnreachableLeaderAndWhetherATakeoverIsPossible() throws Exception {
        pairing.follower = true;
        pairing.lost = Optional.of(45L);
        pairing.rows = List.of(
                FakePairing.row(FakePairing.SELF, "alpha", false, true),
                FakePairing.row(FakePairing.OTHER, "beta", true, false));

        assertThat(shell.run("", "link:status").out())
                .startsWith("Follower of beta.\nThe leader has been unreachable since ")
                .contains("Z (45 s).\n", "link:join")
                .contains("Take over: possible, with link:takeover.");
        pairing.cannotTakeOver = Optional.of(new Reason(Refusal.LEADER_REACHABLE, "beta answered 3 s ago"));
        assertThat(shell.run("", "link:status").out())
                .contains("Take over: The leader is not considered lost: beta answered 3 s ago. Take over");
    }

    @Test
    void statusOfAChallengedLeaderNamesTheChallengerAndTheOptions() throws Exception {
        pairing.leading = true;
        pairing.challenge = Optional.of(new LeaderView.Challenge(FakePairing.OTHER, "beta", "192.0.2.2", 2, 1, 4));

        Ran result = shell.run("", "link:status");

        assertThat(result.out())
                .contains("beta (192.0.2.2)", "generation 2", "1 of 4")
                .contains("link:follow")
                .contains("link:takeover");
        assertThat(json(shell.run("", "link:status", "-o", "json")).at("/leader/challenge/name"))
                .hasToString("\"beta\"");
    }

    @Test
    void statusListsFailedLinksWithTheReason() throws Exception {
        pairing.last = Optional.of(new LinkView.Operation(
                "op-2",
                "beta",
                Status.FAILED,
                List.of(),
                Optional.of(new Reason(Refusal.TOKEN_EXPIRED, "Expired 12 s ago."))));

        assertThat(shell.run("", "link:status").out())
                .contains("Link: to beta, Failed. The token has expired: Expired 12 s ago. Use");
    }

    @Test
    void aHostWhoseAddressChangedShowsBothAddresses() throws Exception {
        HostRow beta = FakePairing.row(FakePairing.OTHER, "beta", false, false);
        pairing.rows = List.of(FakePairing.moved(beta, "198.51.100.9"));

        assertThat(shell.run("", "host:list").out())
                .contains("198.51.100.9 -> 192.0.2.2")
                .doesNotContain("HEALTH-FIX");
        assertThat(shell.run("", "host:list", "-o", "wide").out())
                .contains("HEALTH-FIX", "FREE-DISK", "unknown")
                .contains("Look at its network.")
                .contains("2026-11-24T09:00:00Z")
                .contains("no: beta answers.");
        assertThat(shell.run("", "host:list", "-c", "name,health-reason,unlink").out())
                .endsWith("beta  It moved       yes\n");
        JsonNode row = json(shell.run("", "host:list", "-o", "json")).at("/items/0");
        assertThat(row.at("/moved/from/0").asString()).isEqualTo("198.51.100.9");
        assertThat(row.at("/cannotForget/code").asString()).isEqualTo("host-reachable");
    }

    @Test
    void aHostNameCannotInjectEscapeSequences() throws Exception {
        pairing.rows = List.of(FakePairing.row(FakePairing.OTHER, "b\u001B[2J\u001B]0;x\u0007\r\u009bz", false, false));

        assertThat(shell.run("", "host:list", "-c", "name", "--no-format").out())
                .isEqualTo("b?[2J?]0;x???z\n");
    }

    @Test
    void yamlIsReadable() throws Exception {
        assertThat(shell.run("", "host:list", "-o", "yaml").out())
                .startsWith("items:\n  - id: \"" + FakePairing.SELF + "\"\n    name: \"alpha\"\n");
    }

    @Test
    void commandsExitWith7WhileTheModuleIsUnavailable(@TempDir Path other) throws Exception {
        shell.close();
        shell = new TestShell(other);
        shell.install(COMMANDS);

        Ran result = shell.run("", "host:list");

        assertThat(result.code()).isEqualTo(7);
        assertThat(result.error()).contains("is starting").contains("Try again in a few seconds.");
    }

    private static JsonNode json(Ran result) throws Exception {
        assertThat(result.code()).as(result.error()).isZero();
        return new ObjectMapper().readTree(result.out());
    }
}
