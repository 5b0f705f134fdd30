package org.bowline.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Inspects the files in the agent's base directory to explain why its shell is unreachable. */
final class ShellDiagnosis {
    private static final long MIN_FREE_SPACE =
            64 << 10; // the minimum free space, in bytes, that the agent needs to start

    private ShellDiagnosis() {}

    /** Returns two lines: the reason and the fix. */
    static List<String> of(Path socket, String cause) {
        Path run = Objects.requireNonNull(socket.toAbsolutePath().getParent());
        String problem = read(run.resolve("trouble"));
        if (!isRunning(read(run.resolve("agent.pid")))) {
            String refused = read(run.resolve("refused"));
            if (!refused.isEmpty()) {
                return List.of(
                        "bowline: the agent did not start: " + refused, "Fix the problem, then start the agent again.");
            }
            return isFull(run)
                    ? List.of(
                            "bowline: no agent is listening on " + socket + ", and its disk is full",
                            "Free up disk space. If the agent is running, it will recover automatically.")
                    : List.of(
                            "bowline: no agent is listening on " + socket + " (" + cause + ")",
                            "Start the agent (bin/bowline-agent, or systemctl start bowline),"
                                    + " or specify its base directory with --base DIR.");
        }
        if (!problem.isEmpty()) {
            return List.of(
                    "bowline: the agent cannot start: " + problem,
                    "Startup continues automatically once you fix the problem.");
        }
        return isFull(run)
                ? List.of(
                        "bowline: the agent cannot start because the disk is full: " + run,
                        "Free up disk space. Startup then continues automatically.")
                : List.of(
                        "bowline: the agent is starting, and its shell is not open yet",
                        "Try again in a few seconds, or check the progress in log/bowline.log.");
    }

    private static boolean isRunning(String pid) {
        try {
            return ProcessHandle.of(Long.parseLong(pid)).isPresent();
        } catch (NumberFormatException e) {
            return false; // the PID file is missing, or empty because the disk was full
        }
    }

    private static boolean isFull(Path directory) {
        try {
            return Files.getFileStore(directory).getUsableSpace() < MIN_FREE_SPACE;
        } catch (IOException e) {
            return false; // the directory does not exist
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
