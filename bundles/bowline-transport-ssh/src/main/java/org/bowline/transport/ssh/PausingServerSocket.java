package org.bowline.transport.ssh;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import org.bowline.base.thread.ThreadPools;

/**
 * A server socket that pauses briefly before reporting a failed accept. MINA retries immediately, which would keep a
 * core busy when the process is out of file descriptors.
 */
class PausingServerSocket extends AsynchronousServerSocketChannel {
    static final long PAUSE_MS = 200;

    private final AsynchronousServerSocketChannel socket;
    private final ScheduledExecutorService timer;

    PausingServerSocket(AsynchronousServerSocketChannel socket, ScheduledExecutorService timer) {
        super(socket.provider());
        this.socket = socket;
        this.timer = timer;
    }

    @Override
    public <A> void accept(A attachment, CompletionHandler<AsynchronousSocketChannel, ? super A> handler) {
        socket.accept(attachment, new CompletionHandler<AsynchronousSocketChannel, A>() {
            @Override
            public void completed(AsynchronousSocketChannel accepted, A same) {
                handler.completed(accepted, same);
            }

            @Override
            public void failed(Throwable cause, A same) {
                later(() -> handler.failed(cause, same));
            }
        });
    }

    private void later(Runnable callback) {
        if (socket.isOpen()) {
            try {
                ThreadPools.schedule(timer, callback, Duration.ofMillis(PAUSE_MS));
                return;
            } catch (RejectedExecutionException e) {
                // the transport is stopping; report the failure to MINA immediately
            }
        }
        callback.run();
    }

    @Override
    public Future<AsynchronousSocketChannel> accept() {
        return socket.accept();
    }

    @Override
    public AsynchronousServerSocketChannel bind(SocketAddress local, int backlog) throws IOException {
        socket.bind(local, backlog);
        return this;
    }

    @Override
    public <T> AsynchronousServerSocketChannel setOption(SocketOption<T> name, T value) throws IOException {
        socket.setOption(name, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) throws IOException {
        return socket.getOption(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return socket.supportedOptions();
    }

    @Override
    public SocketAddress getLocalAddress() throws IOException {
        return socket.getLocalAddress();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
