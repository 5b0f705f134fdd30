package org.bowline.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The terminal of this process, controlled through {@code stty}. */
final class Terminal {
    /** Whether standard input is a terminal. */
    final boolean input;

    /** Whether standard output is a terminal. */
    final boolean output;

    private @Nullable String saved; // guarded by this

    private Terminal(boolean input, boolean output) {
        this.input = input;
        this.output = output;
    }

    /**
     * Uses the terminal flags passed by the start script, or falls back to {@code System.console()} if there are none.
     */
    static Terminal ofProcess() {
        String tty = System.getProperty("bowline.tty");
        if (tty == null) {
            boolean both = System.console() != null;
            return new Terminal(both, both);
        }
        return new Terminal(tty.indexOf('i') >= 0, tty.indexOf('o') >= 0);
    }

    /**
     * Switches to raw mode until {@link #restore} is called or the process exits. Raw mode forwards every key,
     * including Ctrl-C.
     */
    void raw() throws IOException {
        change("raw", "-echo");
    }

    /** Turns off echo, except for newlines, until the process exits. */
    void quiet() throws IOException {
        if (input) {
            change("-echo", "echonl");
        }
    }

    private synchronized void change(String... settings) throws IOException {
        if (saved == null) {
            saved = stty("-g");
            Runtime.getRuntime().addShutdownHook(new Thread(this::restore, "bowline-restore")); // also runs on Ctrl-C
        }
        stty(settings);
    }

    /** Restores the original terminal settings. Does nothing if they were never changed. */
    synchronized void restore() {
        if (saved != null) {
            try {
                stty(saved);
                saved = null;
            } catch (IOException e) {
                System.err.println("bowline: cannot restore the terminal; run 'stty sane': " + e.getMessage());
            }
        }
    }

    /**
     * Returns the current size of the terminal.
     *
     * @return the columns and rows
     */
    int[] size() throws IOException {
        String text = stty("size");
        int space = text.indexOf(' ');
        if (space < 0) {
            return new int[] {80, 24};
        }
        return new int[] {Integer.parseInt(text.substring(space + 1)), Integer.parseInt(text.substring(0, space))};
    }

    private static String stty(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, "stty");
        Process process = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("stty: " + output);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return output;
    }
}
