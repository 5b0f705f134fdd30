package org.bowline.shell.server;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.bowline.api.identity.HostFacts;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;
import org.jline.reader.LineReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A terminal in a session of Karaf's shell, until Ctrl-D, {@code logout}, or the client is gone. */
final class InteractiveSession implements ClientSession {
    private static final Logger LOG = LoggerFactory.getLogger(InteractiveSession.class);

    private final ShellUser client;
    private final ClientHello hello;
    private final RemoteTerminal terminal;
    private final TerminalInput keyboard;
    private final Session session;
    private final String banner;

    InteractiveSession(
            SessionFactory factory,
            ModuleCommands commands,
            HostFacts host,
            String notice,
            ShellUser client,
            ClientHello hello,
            FrameWriter writer)
            throws IOException {
        this.client = client;
        this.hello = hello;
        terminal = new RemoteTerminal(
                hello.term(), new FrameOutput(writer, ShellFrame.OUT), hello.columns(), hello.rows());
        keyboard = new TerminalInput(terminal);
        PrintStream out = new PrintStream(terminal.output(), true, StandardCharsets.UTF_8);
        session = factory.create(terminal.input(), out, out, terminal, "UTF-8", () -> writer.end("", 0));
        SessionStreams.install(session, terminal.input(), terminal.output());
        introduce(session, commands);
        prepare(host.name().replaceAll("[^A-Za-z0-9._-]", "_"));
        banner = (notice.isEmpty() ? "" : notice + "\n")
                + "Bowline %s on %s. Tab completes, help lists, Ctrl-D leaves; the agent goes on."
                        .formatted(host.version(), host.name().replaceAll("\\p{Cntrl}", "_"));
        NamedThreads.start("bowline-shell-input", keyboard);
    }

    private void prepare(String host) {
        session.put("exit", (Function) this::exit);
        session.put(Session.IS_LOCAL, true); // with the property below: not Karaf's banner
        session.put("PROMPT", "\u001B[1mbowline\u001B[0m@" + host + "(${SUBSHELL})> ");
        if (session.get(".jline.reader") instanceof LineReader reader) {
            // Tokens are secrets, and settings may be.
            reader.setVariable(LineReader.HISTORY_IGNORE, "*join *:*config-set *");
        }
    }

    /** Karaf's own exit only leaves a sub-shell; at the top it does nothing. */
    private @Nullable Object exit(CommandSession shell, List<Object> arguments) throws Exception {
        if (String.valueOf(session.get(Session.SUBSHELL)).isEmpty()) {
            session.close();
            return null;
        }
        return shell.execute("*:exit");
    }

    @Override
    public ClientHello hello() {
        return hello;
    }

    @Override
    public int run() {
        LOG.info("A shell session begins");
        client.record("shell.open", "", "opens a shell session");
        try {
            terminal.writer().println(banner);
            terminal.flush();
            session.run();
        } catch (ClientGoneException e) {
            LOG.debug("A shell client went away: {}", e.toString());
        } catch (Exception e) {
            throw new IllegalStateException("the shell session broke", e);
        } finally {
            hangUp();
            client.record("shell.close", "", "has ended a shell session");
            LOG.info("A shell session ended");
        }
        return 0;
    }

    @Override
    public void data(byte[] bytes) throws IOException {
        if (bytes.length == 0) {
            hangUp();
        } else {
            keyboard.type(bytes);
        }
    }

    @Override
    public void window(int columns, int rows) {
        terminal.resize(columns, rows);
    }

    @Override
    public void hangUp() {
        keyboard.close();
        try {
            session.close();
        } catch (ClientGoneException e) {
            LOG.debug("The end of a session could not be sent: {}", e.toString());
        }
    }
}
