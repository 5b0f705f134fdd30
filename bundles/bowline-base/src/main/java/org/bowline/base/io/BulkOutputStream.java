package org.bowline.base.io;

import java.io.IOException;
import java.io.OutputStream;

/** A stream that implements only the write of an array. */
public abstract class BulkOutputStream extends OutputStream {
    @Override
    public final void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public abstract void write(byte[] from, int offset, int length) throws IOException;
}
