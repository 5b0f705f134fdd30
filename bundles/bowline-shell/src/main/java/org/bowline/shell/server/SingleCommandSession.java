package org.bowline.shell.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Job;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.bowline.base.shell.ShellFrame;
import org.jline.utils.AnsiWriter;
import org.jline.utils.WriterOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One command in a session without a terminal, with the client's own standard streams. */
final class SingleCommandSession implements ClientSession {
    private static final Logger LOG = LoggerFactory.getLogger(SingleCommandSession.class);

    /** Karaf's commands that throw if the session has no terminal. */
    private static final Pattern NEED_TERMINAL =
            Pattern.compile("(shell:)?(clear|complete|history|keymap|less|ls|more|setopt|tmux|ttop|unsetopt|widget)");

    /** Karaf's {@code help} says nothing about a command if the session has no terminal. */
    private static final Pattern HELP_OF_COMMAND = Pattern.compile("^help ([\\w-]+:[\\w-]+)$");

    private static final CommandOutcome LOCAL_ONLY = new CommandOutcome(CommandOutcome.USAGE, """
            With --host, name one of the commands of Bowline or its plug-ins, or help.
            Karaf's own commands, pipes and scripts run only in the shell of that host.""");

    private final ShellUser client;
    private final ClientHello hello;
    private final RemoteInput in;
    private final PrintStream out;
    private final PrintStream error;
    private final Session session;
    private final CommandSession shell;
    private final ModuleCommands commands;
    private final FrameWriter writer;
    private final FrameOutput binary;
    private volatile boolean sendsFile;
    private volatile int code; // of the line's last job that has ended

    SingleCommandSession(
            SessionFactory factory, ModuleCommands commands, ShellUser client, ClientHello hello, FrameWriter writer) {
        this.commands = commands;
        this.writer = writer;
        this.client = client;
        this.hello = hello;
        in = new RemoteInput(writer);
        binary = new FrameOutput(writer, ShellFrame.OUT);
        out = stream(binary);
        error = stream(new FrameOutput(writer, ShellFrame.ERROR));
        session = factory.create(in, out, error);
        // gogo's own: Karaf's execute stumbles over an open quote before gogo can name it
        shell = (CommandSession) session.get(".commandSession");
        shell.setJobListener(this::changed);
        introduce(session, commands);
        session.put("USER", client.name());
    }

    @Override
    public int run() {
        try {
            CommandOutcome outcome = checkAndExecute();
            if (!outcome.message().isEmpty()) {
                error.println(outcome.message());
            }
            out.flush();
            error.flush();
            return outcome.code();
        } catch (ClientGoneException e) {
            LOG.debug("A shell client went away: {}", e.toString());
            return CommandOutcome.INTERRUPTED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CommandOutcome.INTERRUPTED;
        } finally {
            hangUp();
        }
    }

    private CommandOutcome checkAndExecute() throws InterruptedException {
        List<String> words = hello.interactive() ? List.of("") : hello.command();
        commands.await(words.get(0));
        if (client.remote()) {
            for (String name : words.get(0).equals("help") ? words.subList(1, words.size()) : words.subList(0, 1)) {
                if (commands.isMissing(name)) {
                    client.recordRun(List.of());
                    return commands.missing(name);
                }
                if (!commands.isRemote(name)) {
                    client.recordRefusal();
                    return LOCAL_ONLY;
                }
            }
        }
        List<String> names = hello.commandNames(session.getRegistry());
        client.recordRun(names);
        return names.stream()
                .filter(NEED_TERMINAL.asMatchPredicate())
                .findFirst()
                .map(name -> new CommandOutcome(
                        CommandOutcome.USAGE,
                        name + " needs a terminal.\nOpen the shell with bin/bowline, and run it there."))
                .orElseGet(this::execute);
    }

    /** gogo itself forgets a job's code: the line's, and in it that of a group or a function. */
    private void changed(Job job, Job.Status before, Job.Status now) {
        if (now != Job.Status.Done || before != Job.Status.Foreground) {
            return;
        }
        Job within = job.parent();
        if (within == null) {
            int error = job.result().error();
            // gogo's grep says 1 with -v and -c although it found what was asked for
            code = error == 1 && job.processes().size() > 1 ? 0 : error;
        } else if (within.processes().size() == 1) { // of a pipe's it could be any
            boolean failed = !CommandOutcome.isLoopControl(job.result().exception());
            within.processes().get(0).error(failed ? job.result().error() : 0);
        }
    }

    private CommandOutcome execute() {
        try {
            Object result = shell.execute(HELP_OF_COMMAND.matcher(hello.line()).replaceFirst("$1 --help"));
            if (result != null && !(result instanceof Integer)) {
                out.println(shell.format(result, Converter.INSPECT));
            }
            return CommandOutcome.of(result == null ? code : result);
        } catch (Exception e) { // commands may throw anything
            CommandOutcome outcome = CommandOutcome.of(e);
            if (outcome.code() == 1) {
                LOG.error("The command {} failed", hello.command().get(0), e);
            }
            return outcome;
        }
    }

    /** Karaf's own commands print colours even into a script. Latin-1 lets all other bytes pass unchanged. */
    private PrintStream stream(OutputStream to) {
        OutputStream plain = new WriterOutputStream(new AnsiWriter(new OutputStreamWriter(to, ISO_8859_1)), ISO_8859_1);
        return new PrintStream(hello.colours() ? to : plain, true, UTF_8);
    }

    @Override
    public ClientHello hello() {
        return hello;
    }

    @Override
    public boolean answers() {
        return hello.input() && !sendsFile;
    }

    @Override
    public boolean remote() {
        return client.remote();
    }

    @Override
    public Optional<OutputStream> binary() {
        return Optional.of(binary);
    }

    @Override
    public Map<String, Long> files() {
        return hello.files();
    }

    @Override
    public InputStream open(String word) {
        sendsFile = true;
        writer.put(ShellFrame.of(ShellFrame.FILE, word));
        return in;
    }

    @Override
    public void hideInput() {
        writer.put(ShellFrame.of(ShellFrame.QUIET, ""));
    }

    @Override
    public void data(byte[] bytes) {
        in.arrive(bytes);
    }

    @Override
    public void hangUp() {
        in.end();
        session.close();
    }
}
