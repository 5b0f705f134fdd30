package org.bowline.driver.kubernetes.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.base.process.SystemProgram;

/** Runs the host's programs, such as {@code ip} and {@code nft}, and those of the bundle. Thread-safe. */
public final class HostPrograms {
    /** The agent's own PATH may lack the sbin directories. */
    public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private HostPrograms() {}

    /** Finds a program by its name or absolute path. */
    public static Optional<Path> find(String program) {
        return Stream.of(PATH.split(":"))
                .map(folder -> Path.of(folder).resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a program, waits up to a minute, and returns its output.
     *
     * @throws IOException if the program is missing or fails; the message contains the last line of its output
     */
    public static String run(Object program, Object... arguments) throws IOException {
        return runWithin(SystemProgram.TIMEOUT, program, arguments);
    }

    /** Like {@link #run}, but with the given timeout. */
    public static String runWithin(Duration timeout, Object program, Object... arguments) throws IOException {
        Path file = find(program.toString()).orElseThrow(() -> new IOException(program + " is not installed"));
        List<String> words = Stream.concat(Stream.of(file), Stream.of(arguments))
                .map(Object::toString)
                .toList();
        return SystemProgram.query(file.getFileName().toString(), words, code -> false, timeout);
    }
}
