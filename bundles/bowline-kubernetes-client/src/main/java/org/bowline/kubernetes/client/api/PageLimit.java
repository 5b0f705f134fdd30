package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the informers' list pages, which fabric8 buffers before it parses them. An object's JSON can be six times as
 * large as its stored form. Thread-safe.
 */
record PageLimit(CacheBudget budget) implements Interceptor {
    private static final int MAX_MIB = 16;

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> next, HttpRequest request) {
        if (Clients.isWatch(request)) {
            return next;
        }
        AtomicLong received = new AtomicLong();
        return (buffers, body) -> {
            long bytes = received.addAndGet(
                    buffers.stream().mapToLong(ByteBuffer::remaining).sum());
            if (bytes > MAX_MIB << 20) {
                String cause = "a page of " + request.uri().getPath() + " is larger than " + MAX_MIB + " MiB";
                budget.markExceeded(cause);
                throw new IOException(cause);
            }
            next.consume(buffers, body);
        };
    }
}
