package org.bowline.local.ui;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Writes an asset to a browser asynchronously, so that a slow client does not block a thread. The container calls the
 * listener from one thread at a time.
 */
final class AssetStream implements WriteListener {
    private final byte[] bytes;
    private final AsyncContext async;
    private final ServletOutputStream out;
    private boolean sent;

    private AssetStream(byte[] bytes, AsyncContext async, ServletOutputStream out) {
        this.bytes = bytes;
        this.async = async;
        this.out = out;
    }

    /** Starts sending the bytes and returns immediately. */
    static void send(byte[] bytes, HttpServletRequest request, HttpServletResponse response) throws IOException {
        ServletOutputStream out = response.getOutputStream();
        AsyncContext async = request.startAsync();
        async.setTimeout(0); // rely on the connection's idle timeout
        out.setWriteListener(new AssetStream(bytes, async, out));
    }

    @Override
    public void onWritePossible() throws IOException {
        while (out.isReady()) {
            if (sent) {
                async.complete();
                return;
            }
            sent = true;
            out.write(bytes);
        }
    }

    @Override
    public void onError(Throwable failure) {
        async.complete(); // the browser disconnected, so there is nobody to report to
    }
}
