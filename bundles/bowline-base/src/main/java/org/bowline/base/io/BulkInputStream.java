package org.bowline.base.io;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;

/** A base class for input streams that implement only the bulk read method. */
public abstract class BulkInputStream extends InputStream {
    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public abstract int read(byte[] buffer, int offset, int length) throws IOException;

    /** Returns a channel for a stream. A stream that is itself a channel can fill a direct buffer without copying. */
    public static ReadableByteChannel channel(InputStream in) {
        return in instanceof ReadableByteChannel channel ? channel : Channels.newChannel(in);
    }
}
