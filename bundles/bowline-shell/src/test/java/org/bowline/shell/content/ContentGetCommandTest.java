package org.bowline.shell.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.content.CatalogItem;
import org.bowline.shell.FakeContent;
import org.bowline.shell.server.TestShell;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.testkit.MemoryContentStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentGetCommandTest {
    private final FakeContent content = new FakeContent();
    private final MemoryContentStore store = new MemoryContentStore();
    private TestShell shell;

    @TempDir
    private Path folder;

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(TestShell.commands("content"), content, store);
        content.items = List.of(
                stored("maps/a.txt", 2, "new"),
                stored("maps/a.txt", 1, "old"),
                stored("maps/north/b.txt", 1, "b"),
                FakeContent.item("coming", 1, FakeContent.digest("c")));
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    private CatalogItem stored(String name, int revision, String text) {
        return FakeContent.item(name, revision, store.put(text.getBytes(StandardCharsets.UTF_8)));
    }

    private Ran get(String name, Path to) throws Exception {
        return shell.run("", "content:get", name, "-o", to.toString());
    }

    @Test
    void aNameSelectsTheNewestRevisionAndADigestSelectsAnyRevision() throws Exception {
        String old = content.items.get(1).digest().hex().substring(0, 8);

        assertThat(shell.run("", "content:get", "maps/a.txt")).isEqualTo(new Ran(0, "new", ""));
        assertThat(get(old, folder).out()).startsWith("Wrote " + folder.resolve("a.txt"));
        assertThat(folder.resolve("a.txt")).hasContent("old");
        assertThat(get("maps/", folder.resolve("all")).out()).startsWith("Wrote 2 files");
        assertThat(folder.resolve("all/a.txt")).hasContent("new");
        assertThat(folder.resolve("all/north/b.txt")).hasContent("b");
    }

    @Test
    void onlyRegularFilesAreOverwrittenAndOnlyAfterConfirmation() throws Exception {
        Path own = Files.writeString(folder.resolve("own"), "mine");
        Path link = Files.createSymbolicLink(folder.resolve("link"), own);

        assertThat(get("maps/a.txt", own).error()).contains("Replace " + own + "?", "-y");
        assertThat(shell.run("", "content:get", "-y", "maps/a.txt", "-o", link.toString())
                        .code())
                .isEqualTo(2);
        assertThat(own).hasContent("mine");

        assertThat(shell.run("", "content:get", "-y", "maps/a.txt", "-o", own.toString())
                        .code())
                .isZero();
        assertThat(own).hasContent("new");
    }

    @Test
    void damagedOrUnsyncedContentLeavesNoFileBehind() throws Exception {
        store.corrupt(content.items.get(0).digest(), new byte[] {'x'});

        assertThat(get("maps/a.txt", folder).error()).contains("Cannot write", "digest sha256:");
        assertThat(shell.run("", "content:get", "maps/a.txt").code()).isEqualTo(5);
        assertThat(get("coming", folder).error()).contains("Synced on this host");
        assertThat(shell.run("", "content:get", "maps/a.txt", "-o", "json").error())
                .contains("-o ./json");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aNameCannotEscapeTheTargetDirectory() throws Exception {
        content.items = List.of(stored("maps/../out", 1, "x"));

        assertThat(get("maps/", folder.resolve("in")).error()).contains("outside the target directory");
        assertThat(folder).isEmptyDirectory();
    }
}
