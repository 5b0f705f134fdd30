package org.bowline.itests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs one command with {@code bin/bowline} without a terminal, as a script would. */
public final class Shell {
    /** The exit code and output of a command. */
    public record Outcome(int exitCode, String output, String errors) {}

    private Shell() {}

    public static Outcome run(Agent agent, String input, String... command) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>();
        line.add(agent.home().resolve("bin/bowline").toString());
        line.addAll(List.of("--base", agent.base().toString()));
        line.addAll(List.of(command));
        return run(new ProcessBuilder(line), input);
    }

    /** Runs the client process that the builder describes. */
    public static Outcome run(ProcessBuilder builder, String input) throws IOException, InterruptedException {
        Path typed = Files.writeString(Files.createTempFile("bowline-in", ".txt"), input);
        Path output = Files.createTempFile("bowline-out", ".txt");
        Path errors = Files.createTempFile("bowline-err", ".txt");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.redirectInput(typed.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        Files.delete(typed); // the process holds it open
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IOException(builder.command() + " did not exit within 10 min");
        }
        return new Outcome(process.exitValue(), text(output), text(errors));
    }

    private static String text(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.UTF_8);
        Files.delete(file);
        return text;
    }
}
