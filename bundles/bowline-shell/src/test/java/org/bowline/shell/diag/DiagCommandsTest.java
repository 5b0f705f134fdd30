package org.bowline.shell.diag;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.shell.FakePairing;
import org.bowline.shell.FakeUpdates;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class DiagCommandsTest {
    private static final List<Class<?>> COMMANDS = TestShell.commands("diag");
    private static final Actor ADA = new Actor("ada", "rest");
    private static final Actor BOB = new Actor("bob", "shell");
    private static final ReachabilityCheck.ConnectionAttempt REACHABLE =
            new ReachabilityCheck.ConnectionAttempt("192.0.2.2:5081", 3, Optional.empty());
    private static final ReachabilityCheck.ConnectionAttempt UNREACHABLE = new ReachabilityCheck.ConnectionAttempt(
            "198.51.100.2:5081", 2000, Optional.of(new Reason(Refusal.PEER_UNREACHABLE, "Timed out.")));

    private final FakePairing pairing = new FakePairing();
    private final FakeAudit audit = new FakeAudit();
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(COMMANDS, pairing, audit, new FakeUpdates());
        pairing.rows = List.of(
                FakePairing.row(FakePairing.SELF, "alpha", true, true),
                FakePairing.row(FakePairing.OTHER, "beta", false, false));
        audit.record(AuditEvent.done(ADA, "leader.start", "", "alpha leads."));
        audit.record(AuditEvent.refused(BOB, "link.join", "", "token-expired", "12 s ago."));
        audit.record(AuditEvent.done(ADA, "link.unlink", FakePairing.OTHER.value(), "beta left."));
        audit.record(AuditEvent.done(ADA, "content.add", "one", "Added."));
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void pingReportsEachAddressAndSucceedsIfOneResponds() throws Exception {
        pairing.tries = List.of(UNREACHABLE, REACHABLE);

        Ran result = shell.run("", "diag:ping", "beta");

        assertThat(result.code()).isZero();
        assertThat(result.out())
                .contains("198.51.100.2:5081  no      2000  The host cannot be reached: Timed out.")
                .contains("192.0.2.2:5081     yes     3")
                .endsWith("beta follows alpha.\n");
        JsonNode check = json(shell.run("", "diag:ping", "beta", "-o", "json"));
        assertThat(check.get("host").asString()).isEqualTo(FakePairing.OTHER.value());
        assertThat(check.at("/tries/0/failed/code").asString()).isEqualTo("peer-unreachable");
        assertThat(check.at("/tries/1/millis").asInt()).isEqualTo(3);
    }

    @Test
    void pingTriesANewAddress() throws Exception {
        pairing.tries = List.of(REACHABLE);

        assertThat(shell.run("", "diag:ping", "beta", "--address", "192.0.2.2").code())
                .isZero();

        assertThat(pairing.checkedAddress).contains("192.0.2.2");
    }

    @Test
    void pingFailsIfNoAddressResponds() throws Exception {
        pairing.tries = List.of(UNREACHABLE);

        Ran result = shell.run("", "diag:ping", "beta");

        assertThat(result.code()).isEqualTo(7);
        assertThat(result.error()).startsWith(Refusal.PEER_UNREACHABLE.title() + ": beta ");
        assertThat(shell.run("", "diag:ping", "gamma").code()).isEqualTo(4);
        assertThat(shell.run("", "diag:ping").code()).isEqualTo(2);
    }

    @Test
    void tabCompletesTheHostToPing() throws Exception {
        assertThat(shell.completed("diag:ping be")).contains("diag:ping beta");
    }

    @Test
    void auditListsTheNewestFirstAndShowsHostNames() throws Exception {
        assertThat(shell.run("", "diag:audit", "--no-format", "--limit", "2").out())
                .isEqualTo("""
                        2026-11-24T10:00:03Z\talpha\tada\tcontent.add\tone\tdone\tAdded.
                        2026-11-24T10:00:02Z\talpha\tada\tlink.unlink\tbeta\tdone\tbeta left.
                        """);
    }

    @Test
    void auditReadsFurtherPagesUntilItHasEnoughMatches() throws Exception {
        assertThat(actions("--action", "link")).containsExactly("link.unlink", "link.join");
        assertThat(actions("--action", "link.join")).containsExactly("link.join");
        assertThat(actions("--action", "lin")).isEmpty();
        assertThat(actions("--actor", "ada")).containsExactly("content.add", "link.unlink", "leader.start");
        assertThat(actions("--actor", "ada", "--limit", "1")).containsExactly("content.add");
        assertThat(actions("--before", "2026-11-24T11:00:01+01:00")).containsExactly("leader.start");
        assertThat(actions()).hasSize(4);
    }

    @Test
    void auditLimitsHowFarItSearchesForRareEntries() throws Exception {
        for (int count = 0; count < 9; count++) {
            audit.record(AuditEvent.done(ADA, "content.add", "more", "Added."));
        }

        Ran result = shell.run("", "diag:audit", "--all", "--action", "leader");

        assertThat(result.out()).contains("found so far");
        assertThat(result.error()).endsWith("--before 2026-11-24T10:00:05Z\n");
        assertThat(shell.run("", "diag:audit", "--all", "--action", "leader", "--before", "2026-11-24T10:00:05Z")
                        .out())
                .contains("leader.start");
    }

    @Test
    void auditAsJsonIncludesTheCursorOfTheNextPage() throws Exception {
        JsonNode page = json(shell.run("", "diag:audit", "--actor", "ada", "--limit", "1", "-o", "json"));

        assertThat(page.at("/items/0/event/outcome").asString()).isEqualTo("done");
        assertThat(page.at("/items/0/number").asInt()).isEqualTo(4);
        assertThat(page.get("next").asString()).isEqualTo("2026-11-24T10:00:03Z");
        assertThat(page.get("missing")).isEmpty();
    }

    @Test
    void aHostThatIsMissingFromTheMergedAuditIsNamed() throws Exception {
        audit.otherIsUnreachable = true;

        Ran result = shell.run("", "diag:audit", "--all");

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.out()).contains("content.add");
        assertThat(result.error()).endsWith("beta: no answer in 5 s\n");
        assertThat(shell.run("", "diag:audit").code()).isZero();
    }

    @Test
    void malformedOptionsOfAuditAreUsageErrors() throws Exception {
        assertThat(shell.run("", "diag:audit", "--before", "noon").error())
                .contains("--before takes a time such as 2026-11-24T10:00:00Z, not noon");
        for (List<String> words : List.of(
                List.of("--before", "noon"),
                List.of("--limit", "0"),
                List.of("--limit", "1001"),
                List.of("--limit", "many"),
                List.of("-o", "xml"),
                List.of("-o", "table", "-c", "nme"),
                List.of("link"))) {
            assertThat(audit(words.toArray(String[]::new)).code())
                    .as("%s", words)
                    .isEqualTo(2);
        }
    }

    @Test
    void anIntactLogVerifiesAndADamagedLogExitsWith9() throws Exception {
        Ran intact = shell.run("", "diag:audit --verify");
        assertThat(intact.code()).isZero();
        assertThat(intact.out()).endsWith("alpha  1-4    intact  \n");
        audit.faults.add("Line 3 does not name the hash of line 2.");

        Ran damaged = shell.run("", "diag:audit", "--verify", "beta");

        assertThat(damaged.code()).isEqualTo(9);
        assertThat(damaged.out())
                .contains("beta")
                .contains("damaged")
                .contains("Line 3 does not name the hash of line 2.");
    }

    @Test
    void verifyingAllHostsContinuesPastAnUnreachableHost() throws Exception {
        audit.otherIsUnreachable = true;

        Ran result = shell.run("", "diag:audit", "--verify", "--all", "-o", "json");

        assertThat(result.code()).isEqualTo(9);
        JsonNode results = new ObjectMapper().readTree(result.out()).get("items");
        assertThat(results).hasSize(2);
        assertThat(results.at("/0/unread").asString()).isEmpty();
        assertThat(results.at("/1/unread").asString()).isEqualTo("The host cannot be reached: No answer in 5 s.");
        assertThat(shell.run("", "diag:audit", "--verify", "--all", "beta").code())
                .isEqualTo(2);
        assertThat(shell.run("", "diag:audit", "--verify", "gamma").code()).isEqualTo(4);
    }

    @Test
    void onlyTheAuditCommandsFailWhileTheAuditModuleIsUnavailable(@TempDir Path other) throws Exception {
        shell.close();
        shell = new TestShell(other);
        shell.install(COMMANDS, pairing);
        pairing.tries = List.of(REACHABLE);

        assertThat(shell.run("", "diag:ping", "beta").code()).isZero();
        Ran result = shell.run("", "diag:audit");

        assertThat(result.code()).isEqualTo(7);
        assertThat(result.error()).contains("is starting");
    }

    @Test
    void modulesListsOnlyBowlinesModulesByDefault() throws Exception {
        assertThat(shell.run("", "diag:modules").out()).isEqualTo("""
                        ID  MODULE               VERSION  STATE   COMPONENTS  PROBLEM
                        71  org.bowline.content  0.1.1    active  1/2         Shelf: disk full
                        """);
        assertThat(shell.run("", "diag:modules", "alpha", "--all", "--no-format")
                        .out())
                .startsWith("0\torg.apache.felix.framework\t7.0.5\tactive");
        assertThat(shell.run("", "diag:modules", "--components", "--no-format").out())
                .contains("org.bowline.content\tShelf\tfailed\tdisk full\n");
        assertThat(json(shell.run("", "diag:modules", "-o", "json"))
                        .at("/bundles/0/id")
                        .asInt(-1))
                .isZero();
        assertThat(shell.run("", "diag:modules", "beta").code()).isEqualTo(7);
        assertThat(shell.run("", "diag:modules", "gamma").code()).isEqualTo(4);
    }

    private List<String> actions(String... options) throws Exception {
        List<String> actions = new ArrayList<>();
        json(audit(options))
                .get("items")
                .forEach(line -> actions.add(line.at("/event/action").asString()));
        return actions;
    }

    private Ran audit(String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("diag:audit"));
        words.addAll(List.of(options));
        if (!words.contains("-o")) {
            words.addAll(List.of("-o", "json"));
        }
        return shell.run("", words.toArray(String[]::new));
    }

    private static JsonNode json(Ran result) throws Exception {
        assertThat(result.code()).as(result.error()).isZero();
        return new ObjectMapper().readTree(result.out());
    }
}
