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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Job;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.shell.ShellFrame;
import org.bowline.spi.rest.Role;
import org.jline.utils.AnsiWriter;
import org.jline.utils.WriterOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a single command in a session without a terminal, connected to the client's standard streams. */
final class SingleCommandSession implements ClientSession {
    private static final Logger LOG = LoggerFactory.getLogger(SingleCommandSession.class);

    /** Matches the Karaf commands that throw an exception if the session has no terminal. */
    private static final Pattern NEED_TERMINAL =
            Pattern.compile("(shell:)?(clear|complete|history|keymap|less|ls|more|setopt|tmux|ttop|unsetopt|widget)");

    /** The session variable that holds a remote client's command. */
    private static final String REMOTE_COMMAND = "remoteCommand";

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
    private final Semaphore idle = new Semaphore(1); // held while a remote client's command is running
    private volatile List<String> unaudited = List.of(); // a read-only command that has not been audited yet
    private volatile List<String> onlyCommand = List.of(); // empty for a script, a pipe or one of Karaf's commands
    private volatile boolean resumable;
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile boolean sendsFile;
    private volatile boolean hungUp;
    private volatile int code; // the exit code of the most recently finished job in the command line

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
        // Use gogo's session directly, because Karaf's execute method fails on an unclosed quote before gogo can report
        // the syntax error.
        shell = (CommandSession) session.get(".commandSession");
        shell.setJobListener(this::onJobChanged);
        session.put("USER", client.name());
        session.put("ACCOUNT", client.account());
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
            LOG.debug("A shell client disconnected: {}", e.toString());
            return CommandOutcome.INTERRUPTED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CommandOutcome.INTERRUPTED;
        } finally {
            started.countDown();
            hangUp();
        }
    }

    @Override
    public void awaitStart() throws InterruptedException {
        started.await();
    }

    private CommandOutcome checkAndExecute() throws InterruptedException {
        List<String> words = hello.interactive() ? List.of("") : commands.join(hello.command());
        commands.await(words.get(0), () -> hungUp);
        configure(session, commands);
        if (commands.find(words.get(0)).isPresent()) {
            onlyCommand = words;
        }
        if (client.remote()) {
            return executeRemote(words);
        }
        List<String> names = hello.commandNames(commands);
        audit(words.get(0), names);
        return names.stream()
                .filter(NEED_TERMINAL.asMatchPredicate())
                .findFirst()
                .map(name -> new CommandOutcome(
                        CommandOutcome.USAGE,
                        name + " needs a terminal.\nRun bowline without arguments to open the shell,"
                                + " and run the command there."))
                .orElseGet(() -> execute(hello.line()));
    }

    /**
     * Runs a command for a remote client. The command itself checks the client's role. The arguments are passed
     * directly to the command and never reach gogo's parser, so a quoting mistake cannot give access to Karaf's
     * scripting language.
     */
    private CommandOutcome executeRemote(List<String> words) {
        String name = words.get(0);
        if (commands.isMissing(name)) {
            return commands.missing(words);
        }
        Optional<Role> needed = commands.find(name).flatMap(ModuleCommands::requiredRole);
        if (needed.isEmpty() && !name.equals("help") && !commands.scopes().contains(name)) {
            return commands.isUnknownWord(name) ? commands.missing(words) : refuseRemote();
        }
        if (needed.filter(role()::covers).isPresent()) {
            audit(name, List.of(name));
        }
        List<Object> arguments = List.copyOf(words.subList(1, words.size()));
        return invoke((same, none) -> new CommandDispatcher(session, commands, this).run(shell, name, arguments));
    }

    private CommandOutcome refuseRemote() {
        onForbidden(new RefusedException(
                Refusal.FORBIDDEN, "Karaf's commands, pipes and scripts are not available with --host"));
        return CommandOutcome.LOCAL_ONLY;
    }

    /**
     * Audits the command line, unless it is a single command that viewers may run. Such a command is read-only, so it
     * is audited only if one of its options requires a higher role. Pipes and scripts are always audited.
     */
    private void audit(String firstWord, List<String> names) {
        if (commands.find(firstWord).flatMap(ModuleCommands::requiredRole).equals(Optional.of(Role.VIEWER))) {
            unaudited = names;
        } else {
            client.recordRun(names);
        }
    }

    @Override
    public void onAuthorised(Role needed) {
        if (needed != Role.VIEWER && !unaudited.isEmpty()) {
            client.recordRun(unaudited);
            unaudited = List.of();
        }
    }

    /** Runs a function as a gogo job, which provides the standard streams, the exit code and interruption. */
    private CommandOutcome invoke(Function function) {
        Function tracked = (same, arguments) -> {
            if (!idle.tryAcquire()) {
                throw new ClientGoneException();
            }
            try {
                return ShellUser.asAdmin(() -> function.execute(same, arguments));
            } finally {
                idle.release();
            }
        };
        session.put(REMOTE_COMMAND, tracked);
        return execute(REMOTE_COMMAND);
    }

    /** Waits for a remote client's command to return, or stops it from starting. Call this method only once. */
    void awaitCommand() throws InterruptedException {
        idle.acquire();
    }

    /**
     * Records a job's exit code, because gogo discards it. This applies both to the whole command line and to any group
     * or function within it.
     */
    private void onJobChanged(Job job, Job.Status before, Job.Status now) {
        if (now != Job.Status.Done || before != Job.Status.Foreground) {
            return;
        }
        Job parent = job.parent();
        if (parent == null) {
            int error = job.result().error();
            // With -v or -c, gogo's grep exits with 1 even if it succeeds.
            code = error == 1 && job.processes().size() > 1 ? 0 : error;
        } else if (parent.processes().size() == 1) { // in a pipeline, the job could belong to any of the processes
            boolean failed = !CommandOutcome.isLoopControl(job.result().exception());
            parent.processes().get(0).error(failed ? job.result().error() : 0);
        }
    }

    private CommandOutcome execute(String line) {
        started.countDown();
        try {
            Object result = shell.execute(line);
            if (result != null && !(result instanceof Integer)) {
                out.println(shell.format(result, Converter.INSPECT));
            }
            return CommandOutcome.of(result == null ? code : result);
        } catch (Exception e) { // commands may throw anything
            CommandOutcome outcome = CommandOutcome.of(e);
            if (outcome.code() == 1 && !hungUp) { // a disconnect closes the session, which fails any command
                LOG.error("The command {} failed", hello.command().get(0), e);
            }
            return outcome;
        }
    }

    /**
     * Strips colour codes if necessary, because Karaf's commands print them even in scripts. Latin-1 is used so that
     * all other bytes pass through unchanged.
     */
    private PrintStream stream(OutputStream to) {
        OutputStream plain = new WriterOutputStream(new AnsiWriter(new OutputStreamWriter(to, ISO_8859_1)), ISO_8859_1);
        return new PrintStream(hello.colours() ? to : plain, true, UTF_8);
    }

    @Override
    public ClientHello hello() {
        return hello;
    }

    @Override
    public boolean isInteractive() {
        return hello.input() && !sendsFile && !in.hasEnded();
    }

    @Override
    public boolean remote() {
        return client.remote();
    }

    @Override
    public Role role() {
        return client.role();
    }

    @Override
    public void onForbidden(RefusedException refusal) {
        client.onForbidden().accept(refusal);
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
    public void resumeWith(List<String> command) {
        if (!onlyCommand.isEmpty()) {
            List<String> words = onlyCommand.get(0).equals(command.get(0)) ? onlyCommand : command;
            writer.put(ShellFrame.of(ShellFrame.RESUME, String.join("\0", words)));
            resumable = true;
        }
    }

    @Override
    public boolean isResumable() {
        return resumable;
    }

    @Override
    public void data(byte[] bytes) {
        in.receive(bytes);
    }

    @Override
    public void hangUp() {
        hungUp = true;
        in.abort();
        session.close();
    }
}
