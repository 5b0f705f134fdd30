package org.bowline.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Creates each {@code @TempDir} in {@code /dev/shm}, where creating and syncing files is very cheap. Falls back to the
 * default location if {@code /dev/shm} is mounted noexec or is too small, as it is in containers. See
 * {@code junit-platform.properties}.
 */
public final class MemoryTempDirs implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long MIN_FREE = 4L << 30; // bytes

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension) throws IOException {
        if (Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() >= MIN_FREE) {
            Path folder = Files.createTempDirectory(MEMORY, "junit");
            if (allowsPrograms(folder)) {
                return folder;
            }
            Files.delete(folder);
        }
        return Files.createTempDirectory("junit");
    }

    private static boolean allowsPrograms(Path folder) throws IOException {
        Path probe = Files.createFile(folder.resolve("probe"));
        boolean allowed = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
        Files.delete(probe);
        return allowed;
    }
}
