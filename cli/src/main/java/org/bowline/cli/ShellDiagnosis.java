package org.bowline.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Why the agent's shell does not answer, as far as its folder shows: it may be starting, or not be able to. */
final class ShellDiagnosis {
    private static final long FULL = 64 << 10; // bytes that the smallest of its files need

    private ShellDiagnosis() {}

    /** The reason, and what to do about it. */
    static List<String> of(Path socket, String cause) {
        Path run = socket.toAbsolutePath().getParent();
        String trouble = read(run.resolve("trouble"));
        if (!runs(read(run.resolve("agent.pid")))) {
            String refused = read(run.resolve("refused"));
            if (!refused.isEmpty()) {
                return List.of("bowline: the agent did not start: " + refused, "Once that is mended, start it again.");
            }
            return isFull(run)
                    ? List.of(
                            "bowline: no agent answers at " + socket + ", and its disk is full",
                            "Free some space. An agent that runs goes on by itself then.")
                    : List.of(
                            "bowline: no agent answers at " + socket + " (" + cause + ")",
                            "Start it with bin/bowline-agent, or name its folder: bin/bowline --base" + " DIR");
        }
        if (!trouble.isEmpty()) {
            return List.of("bowline: the agent cannot start: " + trouble, "Once that is mended it goes on by itself.");
        }
        return isFull(run)
                ? List.of(
                        "bowline: the agent cannot start: its disk is full, at " + run,
                        "Free some space. It goes on by itself then.")
                : List.of(
                        "bowline: the agent is starting, and its shell is not open yet",
                        "Try again in a few seconds; log/bowline.log says how far it is.");
    }

    private static boolean runs(String pid) {
        try {
            return ProcessHandle.of(Long.parseLong(pid)).isPresent();
        } catch (NumberFormatException e) {
            return false; // there is none, or a full disk did not take it
        }
    }

    private static boolean isFull(Path folder) {
        try {
            return Files.getFileStore(folder).getUsableSpace() < FULL;
        } catch (IOException e) {
            return false; // there is no such folder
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
