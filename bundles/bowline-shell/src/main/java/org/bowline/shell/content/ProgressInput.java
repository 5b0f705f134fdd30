package org.bowline.shell.content;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import org.bowline.shell.command.ProgressBar;

/** Shows how much of a stream was read, and ends it at Ctrl-C. */
final class ProgressInput extends FilterInputStream {
    private final String what;
    private final long total;
    private final ProgressBar progress;
    private long count;

    ProgressInput(InputStream in, String what, long total, ProgressBar progress) {
        super(in);
        this.what = what;
        this.total = total;
        this.progress = progress;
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
        count += Math.max(part, 0);
        progress.at(what, Math.min(count, total), total); // an archive has headers besides the files
        return part;
    }
}
