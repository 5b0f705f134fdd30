package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Requests one list page at a time, because all informers list together when the API server starts. Watches are not
 * delayed. Thread-safe; no method blocks.
 */
final class SerialPages implements HttpClient {
    private final HttpClient delegate;
    private final AtomicReference<CompletableFuture<?>> lastPage =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    SerialPages(HttpClient delegate) {
        this.delegate = delegate;
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
        CompletableFuture<HttpResponse<T>> result = new CompletableFuture<>();
        CompletableFuture<Void> processed = new CompletableFuture<>();
        CompletableFuture<?> previous = lastPage.getAndSet(processed);
        var _ = previous.thenCompose(done -> delegate.sendAsync(request, type)).whenComplete((response, error) -> {
            if (error == null) {
                result.complete(response); // the informer parses and stores the page in this call
            } else {
                result.completeExceptionally(error);
            }
            processed.complete(null);
        });
        return result;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        return delegate.consumeBytes(request, consumer);
    }

    @Override
    public DerivedClientBuilder newBuilder() {
        return delegate.newBuilder();
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return delegate.newWebSocketBuilder();
    }

    @Override
    public HttpRequest.Builder newHttpRequestBuilder() {
        return delegate.newHttpRequestBuilder();
    }

    @Override
    public boolean isClosed() {
        return delegate.isClosed();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
