package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * An agent's own wall clock, simulated with faketime. A script under the agent's {@code system.root} replaces
 * {@code date} and moves only this clock.
 */
final class FakeClock {
    private static final Path FAKETIME = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

    private final Path script;
    private final Path offset;

    /** @param seconds how far the clock is ahead of the real one */
    FakeClock(Path root, long seconds) throws IOException {
        script = Files.createDirectories(root.resolve("bin")).resolve("date");
        offset = root.resolve("bin/date.offset");
        Files.writeString(root.resolve("bin/date.steps"), "");
        Files.writeString(script, """
                #!/bin/sh
                echo "$3" >>"$0.steps"
                LC_ALL=C awk -v step="${3% seconds}" '{ printf "%+.3f\\n", $1 + step }' "$0.offset" >"$0.next"
                mv "$0.next" "$0.offset"
                """);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        set(seconds);
    }

    static boolean isAvailable() {
        return Files.exists(FAKETIME);
    }

    /** Makes the agent use this clock from its next start. */
    Agent install(Agent agent) {
        return agent.with("LD_PRELOAD", FAKETIME.toString())
                .with("FAKETIME_TIMESTAMP_FILE", offset.toString())
                .with("FAKETIME_NO_CACHE", "1")
                .with("DONT_FAKE_MONOTONIC", "1")
                .with("NO_FAKE_STAT", "1")
                .with("FAKETIME_FORCE_MONOTONIC_FIX", "0"); // otherwise timed waits would busy-loop
    }

    void set(long seconds) throws IOException {
        Path next = Files.writeString(script.resolveSibling("date.set"), "%+d%n".formatted(seconds));
        Files.move(next, offset, StandardCopyOption.ATOMIC_MOVE);
    }

    /** How far the clock is ahead of the real one, in seconds. */
    double offset() throws IOException {
        return Double.parseDouble(Files.readString(offset));
    }

    /** The steps that the agent has requested. */
    List<String> steps() throws IOException {
        return Files.readAllLines(script.resolveSibling("date.steps"));
    }
}
