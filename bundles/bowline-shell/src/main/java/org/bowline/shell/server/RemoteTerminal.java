package org.bowline.shell.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import org.apache.karaf.shell.api.console.SignalListener;
import org.apache.karaf.shell.api.console.Terminal;
import org.apache.karaf.shell.support.terminal.SignalSupport;
import org.jline.reader.EndOfFileException;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.impl.LineDisciplineTerminal;

/**
 * The client's terminal. Karaf's shell needs a single object that implements both the JLine and the Karaf terminal
 * interfaces.
 */
final class RemoteTerminal extends LineDisciplineTerminal implements Terminal {
    private final SignalSupport signals = new SignalSupport();

    RemoteTerminal(String type, OutputStream output, int columns, int rows) throws IOException {
        super("bowline", type, output, StandardCharsets.UTF_8);
        setSize(Size.of(columns, rows));
    }

    /** Whether the byte is Ctrl-C and should raise an interrupt in the current terminal mode. */
    boolean interrupts(byte typed) {
        return attributes.getLocalFlag(LocalFlag.ISIG) && typed == attributes.getControlChar(ControlChar.VINTR);
    }

    /**
     * Discards unread input. This method reads until no input is left instead of checking {@code available()}, because
     * JLine has two buffers and {@code available()} counts only one of them.
     */
    void dropInput() throws IOException {
        int dropped;
        do {
            dropped = slaveInput.read(1L); // milliseconds
        } while (dropped >= 0);
    }

    /**
     * Reports a closed terminal as the end of the input. Karaf forgets that a session was closed just before it
     * started, and would log JLine's own exception in an endless loop.
     */
    @Override
    protected void checkClosed() {
        if (closed) {
            throw new EndOfFileException("the terminal has been closed");
        }
    }

    /** Sets the size and notifies the signal listeners. */
    void resize(int columns, int rows) {
        setSize(Size.of(columns, rows));
        raise(Signal.WINCH);
    }

    @Override
    public void raise(Signal signal) {
        super.raise(signal);
        signals.signal(org.apache.karaf.shell.api.console.Signal.valueOf(signal.name()));
    }

    @Override
    @SuppressWarnings("deprecation") // deprecated in JLine's interface, but required by Karaf's
    public int getWidth() {
        return getSize().getColumns();
    }

    @Override
    @SuppressWarnings("deprecation") // deprecated in JLine's interface, but required by Karaf's
    public int getHeight() {
        return getSize().getRows();
    }

    @Override
    public boolean isAnsiSupported() {
        return !"dumb".equals(getType());
    }

    @Override
    public boolean isEchoEnabled() {
        return echo();
    }

    @Override
    public void setEchoEnabled(boolean enabled) {
        echo(enabled);
    }

    @Override
    public void addSignalListener(SignalListener listener, org.apache.karaf.shell.api.console.Signal... types) {
        signals.addSignalListener(listener, types);
    }

    @Override
    public void addSignalListener(SignalListener listener, EnumSet<org.apache.karaf.shell.api.console.Signal> types) {
        signals.addSignalListener(listener, types);
    }

    @Override
    public void addSignalListener(SignalListener listener) {
        signals.addSignalListener(listener);
    }

    @Override
    public void removeSignalListener(SignalListener listener) {
        signals.removeSignalListener(listener);
    }
}
