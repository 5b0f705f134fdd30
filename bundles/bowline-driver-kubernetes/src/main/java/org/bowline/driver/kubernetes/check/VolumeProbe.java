package org.bowline.driver.kubernetes.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/** Writes to the volume of a test pod on this node. */
public final class VolumeProbe {
    /** Where the test pod mounts its volume. */
    public static final String MOUNT = "/data";

    private static final int SIZE = 1 << 20; // bytes

    private VolumeProbe() {}

    /**
     * Writes a file through the container's mount, flushes it to the disk, and reads it back.
     *
     * @param container the name of a container in the namespace {@code kube-system}
     * @throws IOException if a step fails
     */
    public static void run(String container) throws IOException {
        Path file = LocalContainer.find(container)
                .orElseThrow(() -> new IOException("the test pod is not running"))
                .resolve(MOUNT + "/check");
        byte[] data = new byte[SIZE];
        ThreadLocalRandom.current().nextBytes(data);
        Files.write(file, data, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        if (!Arrays.equals(Files.readAllBytes(file), data)) {
            throw new IOException("the file has other content than what was written");
        }
    }
}
