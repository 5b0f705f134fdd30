package org.bowline.shell.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jline.reader.EndOfFileException;
import org.jline.terminal.Terminal.Signal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds keyboard input to a terminal. JLine's input pipe holds only 1 KB, and blocks the writer when no command is
 * reading. Input is therefore queued and written by a dedicated thread. Ctrl-C bypasses the queue.
 */
final class TerminalInput implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TerminalInput.class);
    private static final int MAX_AHEAD = 1 << 20; // bytes of type-ahead; the excess is dropped, as in a tty

    private static final int PART = 256; // bytes
    private static final long DRAIN = 5; // ms

    private final RemoteTerminal terminal;
    // guarded by this
    private final ByteArrayOutputStream ahead = new ByteArrayOutputStream();
    private boolean closed;
    private boolean feeding;

    /** Incremented on each Ctrl-C, so that the feeding thread discards any input it has already dequeued. */
    private volatile int drops;

    TerminalInput(RemoteTerminal terminal) {
        this.terminal = terminal;
    }

    /** Queues typed input. Never waits for the reader. */
    void type(byte[] bytes) {
        int from = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (terminal.interrupts(bytes[at])) {
                interrupt();
                from = at + 1;
            }
        }
        queue(bytes, from);
    }

    private void interrupt() {
        try {
            dropAhead();
            terminal.raise(Signal.INT);
        } catch (IOException | EndOfFileException e) { // the session's exit code may still have to be sent
            LOG.debug("Ignoring Ctrl-C, because the terminal is closed: {}", e.toString());
        }
    }

    /** Stops the thread and discards unread input. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    @Override
    public void run() {
        try {
            for (byte[] next = take(); next.length > 0; next = take()) {
                feed(next);
                finishFeeding();
            }
        } catch (IOException | ClientGoneException | EndOfFileException e) {
            LOG.debug("The terminal no longer accepts input: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close(); // otherwise Ctrl-C would wait forever for this thread to finish feeding
        }
    }

    private void feed(byte[] bytes) throws IOException {
        int before = drops;
        for (int at = 0; at < bytes.length && drops == before; at += PART) {
            terminal.processInputBytes(bytes, at, Math.min(PART, bytes.length - at));
        }
    }

    private synchronized void queue(byte[] bytes, int from) {
        int length = Math.min(bytes.length - from, MAX_AHEAD - ahead.size());
        ahead.write(bytes, from, length);
        notifyAll();
    }

    /**
     * Discards all type-ahead, including input that is waiting for space in JLine's pipe. This must happen before the
     * signal is raised, because another thread starts reading the pipe afterwards.
     */
    private void dropAhead() throws IOException {
        synchronized (this) {
            ahead.reset();
            drops++;
        }
        do {
            terminal.dropInput();
        } while (isFeeding());
        terminal.dropInput();
    }

    /** Whether input is still being written. Waits briefly so that the writer can use the freed space. */
    @SuppressWarnings("WaitNotInLoop") // the loop is in the caller
    private synchronized boolean isFeeding() {
        try {
            if (feeding) {
                wait(DRAIN);
            }
            return feeding && !closed;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void finishFeeding() {
        feeding = false;
        notifyAll();
    }

    private synchronized byte[] take() throws InterruptedException {
        while (ahead.size() == 0 && !closed) {
            wait();
        }
        byte[] next = closed ? new byte[0] : ahead.toByteArray();
        ahead.reset();
        feeding = true;
        return next;
    }
}
