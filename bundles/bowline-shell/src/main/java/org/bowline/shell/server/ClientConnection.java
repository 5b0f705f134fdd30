package org.bowline.shell.server;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;
import org.bowline.spi.shell.BowlineCommand;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection to one client. One thread reads the socket, one writes to it, and one runs the session. */
final class ClientConnection implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    private static final String SHUTDOWN_NOTICE = """
            The agent is stopping, or its shell is being replaced. Operations in progress continue.
            When the agent is back, follow them with update:status --wait 300 or op:list.
            """;

    /** Creates the session that a client requests. */
    interface Sessions {
        ClientSession create(ClientHello hello, FrameWriter writer) throws IOException;
    }

    private final ByteChannel socket;
    private final Sessions sessions;
    private final FrameWriter writer;
    private volatile @Nullable ClientSession session;
    private final List<Thread> threads = new CopyOnWriteArrayList<>(); // the writer thread and the session thread

    ClientConnection(ByteChannel socket, Sessions sessions) {
        this.socket = socket;
        this.sessions = sessions;
        writer = new FrameWriter(socket);
    }

    /** Starts the connection's threads. The callback runs once, when the connection closes. */
    void start(Runnable ended) {
        threads.add(NamedThreads.start("bowline-shell-write", writer));
        NamedThreads.start("bowline-shell-read", () -> {
            try {
                read();
            } finally {
                ended.run();
            }
        });
    }

    /** Like {@link #start}, but reads on the calling thread, and returns when the connection closes. */
    void serve() {
        threads.add(NamedThreads.start("bowline-shell-write", writer));
        read();
    }

    /** Waits for a remote command that is still running after its client has disconnected. */
    void awaitCommand() {
        try {
            if (session instanceof SingleCommandSession single) {
                single.awaitCommand();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads the socket until either side closes it. */
    private void read() {
        try (socket) {
            Optional<ShellFrame> first = ShellFrame.read(socket);
            if (first.isPresent()) {
                ClientHello hello = ClientHello.of(first.get());
                ClientSession started = ShellUser.asAdmin(() -> begin(hello));
                Optional<ShellFrame> next = ShellFrame.read(socket);
                while (next.isPresent()) {
                    dispatch(next.get(), started);
                    next = ShellFrame.read(socket);
                }
            }
        } catch (IOException | ClientGoneException e) {
            LOG.debug("A shell client disconnected: {}", e.toString());
        } finally {
            close();
        }
        awaitStart();
    }

    /** Keeps the client's slot. Otherwise, clients that disconnect at once could pile up sessions that are starting. */
    private void awaitStart() {
        ClientSession starting = session;
        try {
            if (starting != null) {
                starting.awaitStart();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ClientSession begin(ClientHello hello) throws IOException {
        ClientSession started = sessions.create(hello, writer);
        session = started;
        threads.add(NamedThreads.start("bowline-shell-run", () -> {
            int code = 1;
            try {
                code = ShellUser.asAdmin(started::run);
            } finally {
                writer.end("", code);
            }
        }));
        return started;
    }

    private static void dispatch(ShellFrame frame, ClientSession to) throws IOException {
        switch (frame.type()) {
            case ShellFrame.DATA -> to.data(frame.bytes());
            case ShellFrame.WINDOW -> {
                ByteBuffer size = ByteBuffer.wrap(frame.bytes());
                to.window(size.getShort() & 0xffff, size.getShort() & 0xffff);
            }
            default -> throw new IOException("unexpected frame type from the client: " + frame.type());
        }
    }

    /** Notifies the client that the shell is stopping, if the client has a running session. Never blocks. */
    void stop() {
        ClientSession started = session;
        if (started != null && started.isResumable()) {
            writer.endWithoutExitCode();
        } else if (started != null) {
            boolean raw = started instanceof InteractiveSession; // a raw terminal needs explicit carriage returns
            writer.end(raw ? "\r\n" + SHUTDOWN_NOTICE.replace("\n", "\r\n") : SHUTDOWN_NOTICE, BowlineCommand.TIMEOUT);
        }
    }

    /**
     * Waits until all output has been sent and the end of the session has been audited. Gives up at the deadline, which
     * is a {@code nanoTime} value.
     */
    void awaitEnd(long deadline) throws InterruptedException {
        for (Thread thread : session == null ? List.<Thread>of() : threads) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        }
    }

    /** Ends the session and closes the socket. Safe to call more than once. */
    @Override
    public void close() {
        writer.hangUp();
        ClientSession started = session;
        if (started != null) {
            started.hangUp();
        }
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Could not close a shell socket: {}", e.toString());
        }
    }
}
