package org.bowline.applications.origin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.process.FileTree;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValueFilesTest {
    private static final byte[] SECRET = "hunter22".getBytes(ISO_8859_1);

    private ValueFiles files;
    private Path directory;

    @BeforeEach
    void save(@TempDir Path data) throws IOException {
        TestHost host = TestHost.linkable("a", data);
        files = new ValueFiles(host);
        directory = host.data().resolve(files.directory());
        files.save("first", SECRET);
    }

    @Test
    void theFilesInABackupAreEncryptedAndSufficient() throws IOException {
        for (Path file : FileTree.children(directory)) {
            assertThat(file).content(ISO_8859_1).doesNotContain("hunter22");
            if (!files.includes(file.getFileName().toString())) {
                Files.delete(file);
            }
        }

        assertThat(files.read("first")).contains(SECRET);
    }

    @Test
    void aDamagedFileCountsAsMissing() throws IOException {
        Files.write(directory.resolve("first.values"), new byte[40]);
        Files.write(directory.resolve("first.values.copy"), new byte[3]);

        assertThat(files.read("first")).isEmpty();
        assertThat(files.ids()).isEmpty();
    }

    @Test
    void aDemotionDeletesTheValuesButATakeoverDoesNot() throws IOException {
        files.markVoter("group");

        files.deleteIfDemoted("taken-over");
        assertThat(files.ids()).containsExactly("first");

        files.deleteIfDemoted("group");
        assertThat(directory).doesNotExist();
    }
}
