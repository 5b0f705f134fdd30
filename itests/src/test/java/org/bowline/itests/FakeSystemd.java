package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;

/**
 * A script that simulates {@code systemd-run}. An agent that uses this directory as its {@code system.root} cannot call
 * the real program.
 */
public final class FakeSystemd {
    private final Path script;
    private final Path calls;

    /** Installs a script that accepts every call. */
    public FakeSystemd(Path root) throws IOException {
        script = Files.createDirectories(root.resolve("usr/bin")).resolve("systemd-run");
        calls = Files.writeString(root.resolve("usr/bin/systemd-run.calls"), "");
        accept();
    }

    public void accept() throws IOException {
        write("echo \"$*\" >>\"$0.calls\"");
    }

    public void refuse(String message) throws IOException {
        write("echo '" + message + "' >&2; exit 1");
    }

    /** The arguments of each accepted call. */
    public List<String> calls() throws IOException {
        return Files.readAllLines(calls);
    }

    /** The time of the latest accepted call. */
    public Instant lastCall() throws IOException {
        return Files.getLastModifiedTime(calls).toInstant();
    }

    private void write(String line) throws IOException {
        Files.writeString(script, "#!/bin/sh\n" + line + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }
}
