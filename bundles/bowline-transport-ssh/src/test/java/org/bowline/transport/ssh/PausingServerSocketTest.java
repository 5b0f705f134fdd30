package org.bowline.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PausingServerSocketTest {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private static CompletableFuture<Long> accept(AsynchronousServerSocketChannel socket) {
        CompletableFuture<Long> told = new CompletableFuture<>();
        socket.accept(System.nanoTime(), new CompletionHandler<AsynchronousSocketChannel, Long>() {
            @Override
            public void completed(AsynchronousSocketChannel accepted, Long since) {
                told.complete(0L);
            }

            @Override
            public void failed(Throwable cause, Long since) {
                told.complete(System.nanoTime() - since);
            }
        });
        return told;
    }

    /** Returns a socket that fails the way a JDK socket does when the process runs out of file descriptors. */
    private AsynchronousServerSocketChannel starved() throws IOException {
        return new PausingServerSocket(AsynchronousServerSocketChannel.open(), timer) {
            @Override
            public <A> void accept(A attachment, CompletionHandler<AsynchronousSocketChannel, ? super A> handler) {
                handler.failed(new IOException("Too many open files"), attachment);
            }
        };
    }

    @Test
    void reportsAFailureAfterAPause() throws Exception {
        try (AsynchronousServerSocketChannel socket = starved()) {
            long passed = accept(new PausingServerSocket(socket, timer)).get(1, TimeUnit.MINUTES);

            assertThat(TimeUnit.NANOSECONDS.toMillis(passed)).isGreaterThanOrEqualTo(PausingServerSocket.PAUSE_MS);
        } finally {
            timer.shutdownNow();
        }
    }
}
