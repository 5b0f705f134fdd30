package org.bowline.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.bowline.base.shell.ShellFrame;
import org.jspecify.annotations.Nullable;

/** Carries this terminal to the agent's shell until the session ends. */
final class InteractiveClient {
    private final AgentConnection wire;
    private final Terminal terminal;

    InteractiveClient(AgentConnection wire, Terminal terminal) {
        this.wire = wire;
        this.terminal = terminal;
    }

    /** Returns the exit code once the session has ended; the terminal is as it was before. */
    int run(OutputStream out) throws IOException {
        int[] size = terminal.size();
        terminal.raw();
        try {
            wire.hello(ClientHello.of(terminal, size[0], size[1], List.of()));
            watchSize();
            StandardInput keys = new StandardInput(wire, terminal, Map.of());
            keys.ask(Integer.MAX_VALUE); // a session does not ask
            return new AgentOutput(wire, keys, out).run();
        } finally {
            terminal.restore();
        }
    }

    /** By reflection: the compiler warns of this class in a way that cannot be told to be silent. */
    private void watchSize() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object resized = Proxy.newProxyInstance(
                    InteractiveClient.class.getClassLoader(), new Class<?>[] {handler}, new Resized());
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("WINCH"), resized);
        } catch (ReflectiveOperationException e) {
            System.err.println("bowline: the shell will not notice another size: " + e + "\r");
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
