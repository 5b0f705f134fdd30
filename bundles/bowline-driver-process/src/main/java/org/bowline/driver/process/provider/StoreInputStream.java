package org.bowline.driver.process.provider;

import java.io.IOException;
import java.io.InputStream;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;

/** Content from the store. What is skipped is not read. */
final class StoreInputStream extends InputStream {
    private static final long WORTH_IT = 1 << 20; // bytes

    private final ContentStore store;
    private final Digest content;
    private InputStream in;
    private long at;

    StoreInputStream(ContentStore store, Digest content) throws IOException {
        this.store = store;
        this.content = content;
        this.in = store.open(content, 0);
    }

    @Override
    public int read() throws IOException {
        int one = in.read();
        at += one < 0 ? 0 : 1;
        return one;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        at += Math.max(read, 0);
        return read;
    }

    @Override
    public long skip(long bytes) throws IOException {
        long left = store.size(content).orElse(0L) - at;
        if (bytes < WORTH_IT || bytes > left) {
            return super.skip(bytes);
        }
        in.close();
        at += bytes;
        in = store.open(content, at);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
