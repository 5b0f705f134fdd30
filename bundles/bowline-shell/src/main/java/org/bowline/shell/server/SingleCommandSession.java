package org.bowline.shell.server;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Job;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.bowline.api.ConditionWait;
import org.bowline.shell.command.ClientFiles;
import org.bowline.shell.command.CommandOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One command in a session without a terminal, with the client's own standard streams. */
final class SingleCommandSession implements ClientSession {
    private static final Logger LOG = LoggerFactory.getLogger(SingleCommandSession.class);

    /** Karaf registers a bundle's commands by itself, some of them after the socket has opened. */
    private static final Duration BEGINNING = Duration.ofSeconds(10);

    /** Karaf's commands that throw if the session has no terminal. */
    private static final Pattern NEED_TERMINAL =
            Pattern.compile("(shell:)?(clear|complete|history|keymap|less|ls|more|setopt|tmux|ttop|unsetopt|widget)");

    /** Karaf's {@code help} says nothing about a command if the session has no terminal. */
    private static final Pattern HELP_OF_COMMAND = Pattern.compile("^help ([a-z]+:[a-z-]+)$");

    /** What a client on another machine may run. Karaf's language would let it call any method and read any file. */
    private static final Pattern OF_BOWLINE =
            Pattern.compile("help|(cluster|content|diag|host|link|op|site|update|user):[a-z-]+");

    private final ShellUser client;
    private final ClientHello hello;
    private final RemoteInput in;
    private final PrintStream out;
    private final PrintStream error;
    private final Session session;
    private final CommandSession shell;
    private final long opened;
    private volatile int code; // of the line's last job that has ended

    /** @param opened when the socket was opened, in nanoTime */
    SingleCommandSession(SessionFactory factory, ShellUser client, ClientHello hello, FrameWriter writer, long opened) {
        this.opened = opened;
        this.client = client;
        this.hello = hello;
        in = new RemoteInput(writer);
        FrameOutput binary = new FrameOutput(writer, ShellFrame.OUT);
        out = stream(binary);
        error = stream(new FrameOutput(writer, ShellFrame.ERROR));
        session = factory.create(in, out, error);
        // gogo's own: Karaf's execute stumbles over an open quote before gogo can name it
        shell = (CommandSession) session.get(".commandSession");
        shell.setJobListener(this::changed);
        ClientSession.introduce(session, hello);
        session.put(CommandOutput.BINARY, binary);
        session.put(ClientFiles.VARIABLE, new ClientFiles(hello.files(), in::ofFile, client.remote()));
        session.put("USER", client.name());
    }

    @Override
    public int run() {
        try {
            if (client.remote() && !mayRunRemotely()) {
                client.recordRefusal();
                error.println("With --host, name one of Bowline's commands, such as link:hosts, or help.");
                error.println("Karaf's own commands, pipes and scripts run only in the shell of that host.");
                return CommandOutcome.USAGE;
            }
            awaitCommands();
            List<String> names = hello.commandNames(session.getRegistry());
            client.recordRun(names);
            CommandOutcome outcome = names.stream()
                    .filter(NEED_TERMINAL.asMatchPredicate())
                    .findFirst()
                    .map(name -> new CommandOutcome(
                            CommandOutcome.USAGE,
                            name + " needs a terminal.\nOpen the shell with bin/bowline, and run it there."))
                    .orElseGet(this::execute);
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

    private boolean mayRunRemotely() {
        return !hello.interactive()
                && (hello.command().get(0).equals("help")
                                ? hello.command()
                                : hello.command().subList(0, 1))
                        .stream().allMatch(OF_BOWLINE.asMatchPredicate());
    }

    private void awaitCommands() throws InterruptedException {
        String scope = hello.command().get(0).split(":", 2)[0];
        if (hello.command().get(0).startsWith(scope + ":")) {
            ConditionWait.until(
                    changed -> () -> {},
                    () -> session.getRegistry().getCommands().stream()
                            .anyMatch(command -> command.getScope().equals(scope)),
                    BEGINNING.minusNanos(System.nanoTime() - opened));
        }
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

    private PrintStream stream(OutputStream to) {
        return new PrintStream(hello.colours() ? to : new PlainOutput(to), true, StandardCharsets.UTF_8);
    }

    @Override
    public void data(byte[] bytes) {
        in.arrive(bytes);
    }

    @Override
    public void window(int columns, int rows) {
        // nothing of it is drawn
    }

    @Override
    public void hangUp() {
        in.end();
        session.close();
    }
}
