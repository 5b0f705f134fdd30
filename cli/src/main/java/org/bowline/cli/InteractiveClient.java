package org.bowline.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.base.shell.ShellFrame;
import org.jspecify.annotations.Nullable;

/** Connects this terminal to the agent's shell until the session ends. */
final class InteractiveClient {
    private final AgentConnection wire;
    private final Terminal terminal;

    InteractiveClient(AgentConnection wire, Terminal terminal) {
        this.wire = wire;
        this.terminal = terminal;
    }

    /** Runs the session, restores the terminal, and returns the exit code. */
    int run(OutputStream out) throws IOException {
        int[] size = terminal.size();
        terminal.raw();
        try {
            wire.hello(ClientHello.of(terminal, size[0], size[1], List.of()));
            watchSize();
            StandardInput keys = new StandardInput(wire, terminal, Map.of());
            keys.request(Integer.MAX_VALUE); // an interactive session never requests input explicitly
            return new AgentOutput(wire, keys, out, new Resumption(Duration.ZERO)).run();
        } finally {
            terminal.restore();
        }
    }

    /**
     * Forwards terminal resizes. Uses reflection, because the compiler warning for sun.misc.Signal cannot be
     * suppressed.
     */
    private void watchSize() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object resized = Proxy.newProxyInstance(
                    InteractiveClient.class.getClassLoader(), new Class<?>[] {handler}, new Resized());
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("WINCH"), resized);
        } catch (ReflectiveOperationException e) {
            System.err.println("bowline: the shell will not adapt when the terminal is resized: " + e + "\r");
        }
    }

    private final class Resized implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (!method.getName().equals("handle")) {
                return method.invoke(this, arguments);
            }
            int[] size = terminal.size();
            byte[] bytes = {(byte) (size[0] >> 8), (byte) size[0], (byte) (size[1] >> 8), (byte) size[1]};
            wire.send(ShellFrame.WINDOW, bytes, bytes.length);
            return null;
        }
    }
}
