package org.bowline.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {
    @TempDir
    Path directory;

    private Path path;
    private StateFile file;

    @BeforeEach
    void write() throws IOException {
        path = directory.resolve("state/members");
        file = new StateFile(path);
        file.write("[edge-1]".getBytes(StandardCharsets.UTF_8));
    }

    /** Accepts only text in square brackets. */
    private static String parse(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (!text.startsWith("[") || !text.endsWith("]")) {
            throw new IllegalArgumentException("no brackets");
        }
        return text;
    }

    private static void damage(Path file, String mode) throws IOException {
        byte[] original = Files.readAllBytes(file);
        switch (mode) {
            case "empty" -> Files.write(file, new byte[0]);
            case "half" -> Files.write(file, Arrays.copyOf(original, original.length / 2));
            default -> Files.write(file, new byte[original.length]);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "half", "zeros"})
    void readsTheCopyWhenTheFileIsDamaged(String mode) throws IOException {
        damage(path, mode);

        assertThat(file.read(StateFileTest::parse)).contains("[edge-1]");
        assertThat(path).hasContent("[edge-1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "half", "zeros"})
    void movesTheFileAsideWhenBothCopiesAreDamaged(String mode) throws IOException {
        damage(path, mode);
        damage(directory.resolve("state/members.copy"), mode);
        byte[] damaged = Files.readAllBytes(path);

        assertThatThrownBy(() -> file.read(StateFileTest::parse))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(path + " is damaged");
        assertThat(file.readOrSetAside(StateFileTest::parse)).isEmpty();

        assertThat(path).doesNotExist();
        assertThat(directory.resolve("state/members.damaged")).hasBinaryContent(damaged);
    }

    @Test
    void keepsEarlierDamagedFiles() throws IOException {
        for (int i = 0; i < 2; i++) {
            file.write(new byte[] {(byte) i});
            assertThat(file.readOrSetAside(StateFileTest::parse)).isEmpty();
        }

        assertThat(directory.resolve("state/members.damaged")).hasBinaryContent(new byte[] {0});
        assertThat(directory.resolve("state/members-2.damaged")).hasBinaryContent(new byte[] {1});
    }

    @Test
    void discardsTheCopyWhenTheFileIsDeleted() throws IOException {
        Files.delete(path);

        assertThat(file.read(StateFileTest::parse)).isEqualTo(Optional.empty());
        assertThat(directory.resolve("state")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "---------"})
    void restrictsPermissionsToTheOwner(String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));

        assertThat(file.read(StateFileTest::parse)).contains("[edge-1]");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-------");
    }
}
