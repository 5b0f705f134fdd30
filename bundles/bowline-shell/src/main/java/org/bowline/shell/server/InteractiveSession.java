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
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An interactive session of Karaf's shell. It ends on Ctrl-D or {@code logout}, or when the client disconnects. */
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
        JobExecutor.install(session);
        configure(session, commands);
        prepare(host.name().replaceAll("[^A-Za-z0-9._-]", "_"));
        banner = (notice.isEmpty() ? "" : notice + "\n")
                + "Bowline %s on %s. Type \"help\" for commands. Press Tab to complete, or Ctrl-D to exit."
                        .formatted(host.version(), host.name().replaceAll("\\p{Cntrl}", "_"));
        NamedThreads.start("bowline-shell-input", keyboard);
    }

    private void prepare(String host) {
        session.put("exit", (Function) this::exit);
        session.put(Session.IS_LOCAL, true); // together with karaf.shell.suppress.welcome, this hides Karaf's banner
        session.put(Session.DISABLE_EOF_EXIT, false); // otherwise Karaf would keep reading from a closed terminal
        session.put("PROMPT", "\u001B[1mbowline\u001B[0m@" + host + "(${SUBSHELL})> ");
        if (session.get(".jline.reader") instanceof LineReader reader) {
            // Keep tokens and settings out of the history, because they may contain secrets.
            reader.setVariable(LineReader.HISTORY_IGNORE, "*join *:*setting*set *:set *");
        }
    }

    /** Replaces Karaf's exit command, which can only leave a sub-shell and has no effect at the top level. */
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
        LOG.info("Shell session opened");
        client.record("shell.open", "", "opened a shell session");
        try {
            terminal.writer().println(banner);
            terminal.flush();
            session.run();
        } catch (ClientGoneException | EndOfFileException e) {
            LOG.debug("A shell client disconnected: {}", e.toString());
        } catch (Exception e) {
            throw new IllegalStateException("the shell session failed", e);
        } finally {
            hangUp();
            client.record("shell.close", "", "closed a shell session");
            LOG.info("Shell session closed");
        }
        return 0;
    }

    @Override
    public void data(byte[] bytes) {
        if (bytes.length == 0) {
            hangUp();
        } else {
            keyboard.type(bytes);
        }
    }

    @Override
    public void window(int columns, int rows) {
        try {
            terminal.resize(columns, rows);
        } catch (EndOfFileException e) { // the session's last output may still have to be sent
            LOG.debug("A shell client resized its terminal after the session had ended: {}", e.toString());
        }
    }

    @Override
    public void hangUp() {
        keyboard.close();
        try {
            session.close();
        } catch (ClientGoneException e) {
            LOG.debug("Could not notify the client that its session ended: {}", e.toString());
        }
    }
}
