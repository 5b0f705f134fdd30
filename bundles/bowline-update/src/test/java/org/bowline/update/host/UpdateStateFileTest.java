package org.bowline.update.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.update.host.UpdateAttempt.Outcome;
import org.bowline.update.state.DesiredReleases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpdateStateFileTest {
    private static final DesiredReleases FIRST = new DesiredReleases(List.of(), "0.1.1", null);
    private static final DesiredReleases SECOND = new DesiredReleases(List.of(), "0.1.2", null);

    @TempDir
    Path folder;

    private static UpdateAttempt attempt(DesiredReleases desired, Outcome outcome) {
        return new UpdateAttempt("1", "set", desired, "", 0, outcome, "activation failed", "", "", List.of(), true);
    }

    @Test
    void aSuccessfulAttemptIsRememberedIfTheNextOneFails() throws Exception {
        UpdateStateFile state = UpdateStateFile.read(folder).withNewAttempt(attempt(FIRST, Outcome.KEPT));

        assertThat(state.withNewAttempt(attempt(SECOND, Outcome.RETURNED)).installedOrInstalling())
                .contains(FIRST);
        assertThat(state.withNewAttempt(attempt(SECOND, Outcome.REFUSED)).installedOrInstalling())
                .contains(FIRST);
    }

    @Test
    void aFailedAttemptIsNotRecordedAsInstalled() throws Exception {
        UpdateStateFile state = UpdateStateFile.read(folder).withNewAttempt(attempt(FIRST, Outcome.RETURNED));

        assertThat(state.withNewAttempt(attempt(SECOND, Outcome.RETURNED)).installedOrInstalling())
                .isEmpty();
    }

    @Test
    void aDeletedDirectoryIsRecreated() throws Exception {
        Path deleted = folder.resolve("update");

        UpdateStateFile.read(deleted).write(deleted);

        assertThat(deleted.resolve("host.json")).isNotEmptyFile();
    }

    @Test
    void aFailedWriteLeavesNoTemporaryFile() throws Exception {
        Files.createFile(Files.createDirectory(folder.resolve("host.json")).resolve("in the way"));

        assertThatThrownBy(() -> UpdateStateFile.read(folder.resolve("new")).write(folder))
                .isInstanceOf(IOException.class);

        assertThat(folder.toFile().list()).containsExactly("host.json");
    }
}
