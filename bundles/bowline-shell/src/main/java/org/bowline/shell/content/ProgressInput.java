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
 * Shows how much of a stream was read: as a bar in a terminal, and as a line every 5 s elsewhere. Reading fails after
 * Ctrl-C. For one thread.
 */
final class ProgressInput extends FilterInputStream {
    private static final int BAR = 30; // columns
    private static final Duration REDRAW = Duration.ofMillis(250);
    private static final Duration LINE = Duration.ofSeconds(5);

    private final String what;
    private final long total;
    private final PrintStream to;
    private final boolean terminal;
    private final LongSupplier nanos;
    private final long start;
    private long shown;
    private long count;

    /** Prints to standard error, so that standard output stays the command's result. */
    ProgressInput(InputStream in, String what, long total, CommandOutput out) {
        this(in, what, total, System.err, out.terminal(), System::nanoTime);
    }

    ProgressInput(InputStream in, String what, long total, PrintStream to, boolean terminal, LongSupplier nanos) {
        super(in);
        this.what = what;
        this.total = total;
        this.to = to;
        this.terminal = terminal;
        this.nanos = nanos;
        start = nanos.getAsLong();
        shown = start;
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
        count = Math.min(total, count + Math.max(part, 0)); // an archive has headers besides the files
        long now = nanos.getAsLong();
        if (now - shown >= (terminal ? REDRAW : LINE).toNanos()) {
            shown = now;
            show();
        }
        return part;
    }

    private void show() {
        int percent = total == 0 ? 100 : (int) (count * 100.0 / total);
        long rate = (long) (count * 1e9 / (shown - start));
        String text = "%3d %% of %s, %s/s".formatted(percent, CommandOutput.size(total), CommandOutput.size(rate));
        if (terminal) {
            int filled = percent * BAR / 100;
            to.print("\r[" + "#".repeat(filled) + " ".repeat(BAR - filled) + "] " + text + "\u001B[K");
        } else {
            to.println(TerminalSanitizer.text(what) + ": " + text.strip());
        }
        to.flush();
    }

    /** Also clears the bar for the next text. */
    @Override
    public void close() throws IOException {
        super.close();
        if (terminal && shown != start) {
            to.print("\r\u001B[K");
            to.flush();
        }
    }
}
