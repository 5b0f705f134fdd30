package org.bowline.graphs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.bowline.base.file.AtomicFiles;
import org.bowline.graphs.store.Range;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Other modules could notice the store only if this module failed to start, to record, to respond or to stop. */
class DamagedStoreTest extends GraphsScenario {
    /** Permissions do not stop root, so other files are in the way instead. */
    enum Damage {
        EMPTY,
        TRUNCATED,
        OVERWRITTEN,
        UNREADABLE_FILE,
        UNWRITABLE_DIRECTORY;

        void applyTo(Path file) throws IOException {
            byte[] intact = Files.readAllBytes(file);
            Files.delete(file);
            switch (this) {
                case EMPTY -> Files.createFile(file);
                case TRUNCATED -> Files.write(file, Arrays.copyOf(intact, intact.length / 2));
                case OVERWRITTEN -> {
                    Arrays.fill(intact, 50, intact.length, (byte) 0xff);
                    Files.write(file, intact);
                }
                case UNREADABLE_FILE -> Files.createDirectories(file.resolve("obstacle"));
                case UNWRITABLE_DIRECTORY -> {
                    AtomicFiles.deleteTree(file.getParent());
                    Files.createFile(file.getParent());
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theModuleStartsRecordsAndStopsAndLeavesNoOtherFileBehind(Damage damage) throws IOException {
        nextMinute();
        follower.recorder.stop();
        damage.applyTo(follower.file());

        follower.start();
        for (int minute = 0; minute < 6; minute++) { // includes a regular save
            nextMinute();
        }

        assertThat(values(follower.graphs.ofHost(follower.member.id(), Range.HOUR), "memory"))
                .endsWith(2048.0, 2048.0, 2048.0, 2048.0, 2048.0, 2048.0);
        assertThat(follower.graphs.summarise("hour").missing()).isEmpty();
        follower.recorder.stop();
        Path temporary = follower.file().resolveSibling("history.zip.tmp");
        assertThat(Files.exists(temporary)).as("%s exists", temporary).isFalse();
    }
}
