package org.bowline.shell.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Member;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.shell.FakePairing;
import org.bowline.shell.server.TestShell;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SetAsideCommandTest {
    private static final Instant TIME = Instant.parse("2026-11-24T10:00:00Z");
    private static final SetAsideChanges.Item ITEM = new SetAsideChanges.Item(
            SetAsideChanges.Type.PUT,
            "content",
            "item/one",
            "{\"a\":1}".getBytes(StandardCharsets.UTF_8),
            42,
            new Actor("ada", "rest"),
            FakePairing.SELF,
            TIME);
    private static final SetAsideChanges OLD = new SetAsideChanges("old", "g1", 1, "g2", TIME, List.of(ITEM));
    private static final SetAsideChanges NONE = new SetAsideChanges("none", "g2", 2, "g3", TIME, List.of());

    private final MemoryGroup group = new MemoryGroup(
            new MemoryGroup.World(), new Member(FakePairing.SELF, "", TestHost.linkableFacts("alpha"), 1));
    private final MemoryAudit audit = new MemoryAudit(FakePairing.SELF);
    private TestShell shell;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(TestShell.commands("link"), group, new FakePairing(), audit);
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void eachSetAsideChangeIsListed() throws Exception {
        assertThat(shell.run("", "link:aside").out()).isEqualTo("This host has no set-aside changes.\n");
        group.setAside(List.of(NONE, OLD));

        assertThat(shell.run("", "link:aside", "--no-format").out()).isEqualTo("""
                        none\t2026-11-24T10:00:00Z\tnothing\t\t\t
                        old\t2026-11-24T10:00:00Z\tput\tcontent\titem/one\tada
                        """);
        assertThat(shell.run("", "link:aside", "-c", "id,value,on,revision").out())
                .endsWith("old   {\"a\":1}  alpha  42\n");
    }

    @Test
    void theJsonOutputMatchesTheRestApi() throws Exception {
        group.setAside(List.of(OLD));

        JsonNode first = new ObjectMapper()
                .readTree(shell.run("", "link:aside", "-o", "json").out())
                .at("/items/0");

        assertThat(first.get("successor").asString()).isEqualTo("g2");
        assertThat(first.path("count").asInt()).isEqualTo(OLD.items().size());
        assertThat(first.at("/items/0/what").asString()).isEqualTo("put");
        assertThat(first.at("/items/0/value/a").asInt()).isEqualTo(1);
        assertThat(first.at("/items/0/actor/name").asString()).isEqualTo("ada");
    }

    @Test
    void dropRequiresConfirmation() throws Exception {
        group.setAside(List.of(NONE, OLD));

        assertThat(shell.run("", "link:aside", "--drop", "old").code()).isEqualTo(2);
        assertThat(shell.run("", "link:aside", "--drop", "old", "--dry-run").out())
                .contains("item/one");
        assertThat(shell.run("", "link:aside", "--drop", "new", "-y").code()).isEqualTo(4);
        assertThat(group.setAsideChanges()).hasSize(2);
        assertThat(audit.events()).isEmpty();
        assertThat(shell.run("", "link:aside", "--drop", "old", "-y").code()).isZero();
        assertThat(group.setAsideChanges()).containsExactly(NONE);
        assertThat(audit.events())
                .containsExactly(AuditEvent.done(
                        new Actor("local", "shell"), "group.drop-aside", "old", "1 changes of group g1"));
    }
}
