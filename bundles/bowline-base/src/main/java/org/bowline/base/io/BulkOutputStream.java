package org.bowline.base.io;

import java.io.IOException;
import java.io.OutputStream;

/** A base class for output streams that implement only the bulk write method. */
public abstract class BulkOutputStream extends OutputStream {
    @Override
    public final void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public abstract void write(byte[] buffer, int offset, int length) throws IOException;
}
