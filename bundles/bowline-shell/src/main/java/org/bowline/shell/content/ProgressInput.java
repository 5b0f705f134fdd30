package org.bowline.shell.content;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.TerminalSanitizer;

/**
 * Reports the progress of reading a stream. Shows a progress bar in a terminal, and otherwise prints a line every 5 s.
 * Reads fail once the user has pressed Ctrl-C. Not thread-safe.
 */
final class ProgressInput extends FilterInputStream {
    private static final int BAR = 30; // columns
    private static final Duration REDRAW = Duration.ofMillis(250);
    private static final Duration LINE = Duration.ofSeconds(5);

    private final String label;
    private final long total;
    private final PrintStream to;
    private final boolean terminal;
    private final LongSupplier nanos;
    private final long start;
    private long lastShown;
    private long count;

    /** Prints to standard error, so that standard output contains only the command's result. */
    ProgressInput(InputStream in, String label, long total, CommandOutput out) {
        this(in, label, total, System.err, out.terminal(), System::nanoTime);
    }

    ProgressInput(InputStream in, String label, long total, PrintStream to, boolean terminal, LongSupplier nanos) {
        super(in);
        this.label = label;
        this.total = total;
        this.to = to;
        this.terminal = terminal;
        this.nanos = nanos;
        start = nanos.getAsLong();
        lastShown = start;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        int part = super.read(into, offset, length);
        count = Math.min(
                total, count + Math.max(part, 0)); // an archive is larger than its files because of the headers
        long now = nanos.getAsLong();
        if (now - lastShown >= (terminal ? REDRAW : LINE).toNanos()) {
            lastShown = now;
            show();
        }
        return part;
    }

    private void show() {
        int percent = total == 0 ? 100 : (int) (count * 100.0 / total);
        long rate = (long) (count * 1e9 / (lastShown - start));
        String text = "%3d %% of %s, %s/s".formatted(percent, CommandOutput.size(total), CommandOutput.size(rate));
        if (terminal) {
            int filled = percent * BAR / 100;
            to.print("\r[" + "#".repeat(filled) + " ".repeat(BAR - filled) + "] " + text + "\u001B[K");
        } else {
            to.println(TerminalSanitizer.text(label) + ": " + text.strip());
        }
        to.flush();
    }

    /** Closes the stream and clears the progress bar. */
    @Override
    public void close() throws IOException {
        super.close();
        if (terminal && lastShown != start) {
            to.print("\r\u001B[K");
            to.flush();
        }
    }
}
