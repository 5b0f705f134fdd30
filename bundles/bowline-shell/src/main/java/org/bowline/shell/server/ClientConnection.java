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

/** The connection of one client. One thread reads its socket, one writes it, and one runs what it wants. */
final class ClientConnection implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    private static final String FAREWELL = """
            The agent stops, or its shell is being replaced. What was ordered goes on.
            Follow it once the agent answers again: update:status --wait 300, or op:list.
            """;

    /** Makes the session that a client asks for. */
    interface Sessions {
        ClientSession create(ClientHello hello, FrameWriter writer) throws IOException;
    }

    private final ByteChannel socket;
    private final Sessions sessions;
    private final FrameWriter writer;
    private volatile @Nullable ClientSession session;
    private final List<Thread> threads = new CopyOnWriteArrayList<>(); // the ones that write and run

    ClientConnection(ByteChannel socket, Sessions sessions) {
        this.socket = socket;
        this.sessions = sessions;
        writer = new FrameWriter(socket);
    }

    /** Starts its threads; they call back once, at the end of the connection. */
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

    /** The same with the calling thread as the one that reads; returns at the end of the connection. */
    void serve() {
        threads.add(NamedThreads.start("bowline-shell-write", writer));
        read();
    }

    /** Reads the socket until either side ends. */
    private void read() {
        try (socket) {
            Optional<ShellFrame> first = ShellFrame.read(socket);
            if (first.isPresent()) {
                ClientHello hello = ClientHello.of(first.get());
                ClientSession begun = ShellUser.asAdmin(() -> begin(hello));
                Optional<ShellFrame> next = ShellFrame.read(socket);
                while (next.isPresent()) {
                    pass(next.get(), begun);
                    next = ShellFrame.read(socket);
                }
            }
        } catch (IOException e) {
            LOG.debug("A shell client ended: {}", e.toString());
        } finally {
            close();
        }
    }

    private ClientSession begin(ClientHello hello) throws IOException {
        ClientSession begun = sessions.create(hello, writer);
        session = begun;
        threads.add(NamedThreads.start("bowline-shell-run", () -> {
            int code = 1;
            try {
                code = begun.run();
            } finally {
                writer.end("", code);
            }
        }));
        return begun;
    }

    private static void pass(ShellFrame frame, ClientSession to) throws IOException {
        switch (frame.type()) {
            case ShellFrame.DATA -> to.data(frame.bytes());
            case ShellFrame.WINDOW -> {
                ByteBuffer size = ByteBuffer.wrap(frame.bytes());
                to.window(size.getShort() & 0xffff, size.getShort() & 0xffff);
            }
            default -> throw new IOException("a client sent " + frame.type());
        }
    }

    /** Tells the client that the shell stops, while what it wanted is not over. Never waits. */
    void stop() {
        ClientSession begun = session;
        if (begun != null) {
            boolean raw = begun instanceof InteractiveSession; // there a line begins below the last
            writer.end(raw ? "\r\n" + FAREWELL.replace("\n", "\r\n") : FAREWELL, BowlineCommand.TIMEOUT);
        }
    }

    /** Waits until the client has been sent all and the audit has the session's end, at most until that nanoTime. */
    void awaitEnd(long deadline) throws InterruptedException {
        for (Thread thread : session == null ? List.<Thread>of() : threads) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        }
    }

    /** Ends what the client wanted and closes the socket; it may have ended already. */
    @Override
    public void close() {
        writer.hangUp();
        ClientSession begun = session;
        if (begun != null) {
            begun.hangUp();
        }
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("A shell socket did not close: {}", e.toString());
        }
    }
}
