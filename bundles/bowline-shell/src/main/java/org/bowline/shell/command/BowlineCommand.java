package org.bowline.shell.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.felix.service.command.Process;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.pairing.Pairing;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base of all commands. A refusal is printed once, with its fix, and its exit code is the command's. The code goes
 * to gogo as that of a process: a result would be printed into a pipe, and count as success before {@code &&}.
 */
public abstract class BowlineCommand implements Action {
    private static final Logger LOG = LoggerFactory.getLogger(BowlineCommand.class);

    /** Exit code of success. */
    public static final int OK = 0;

    /** Exit code if the user did not confirm. */
    protected static final int CANCELLED = 1;

    /** Exit code if something prevents the change. */
    public static final int REFUSED = 5;

    /** Exit code if the time to wait was over first. */
    public static final int TIMEOUT = 8;

    /** Exit code if only a part succeeded: a host was away, or something is wrong with it. */
    public static final int PARTLY = 9;

    /** The longest time that an option accepts, in seconds. */
    protected static final int LONGEST_WAIT = 86_400;

    @Reference
    @Nullable
    Session session;

    @Reference
    @Nullable
    BundleContext bundles;

    @Override
    public final @Nullable Object execute() throws Exception {
        Process.Utils.current().error(code());
        return null;
    }

    private int code() throws Exception {
        CommandOutput out = new CommandOutput(session());
        try {
            return run(out);
        } catch (RefusedException e) {
            out.refused(e.refusal() == Refusal.STARTING ? notStarted() : e);
            return e.refusal().exitCode();
        }
    }

    private RefusedException notStarted() {
        Supplier<?> installer = services().all(Supplier.class, StartupProblem.INSTALLER).stream()
                .findFirst()
                .orElse(null);
        return StartupProblem.refusal(installer, "The service behind this command");
    }

    /**
     * Runs the command.
     *
     * @return the exit code
     */
    protected abstract int run(CommandOutput out) throws Exception;

    /** The services of the other modules. */
    protected final ServiceLookup services() {
        return new ServiceLookup(injected(bundles));
    }

    /** The service of another module; refused while that module is away. */
    protected final <T> T service(Class<T> type) throws RefusedException {
        return services()
                .find(type)
                .orElseThrow(
                        () -> new RefusedException(Refusal.STARTING, "The service behind this command is not there."));
    }

    /** The linked hosts. */
    protected final LinkedHosts hosts() throws RefusedException {
        return new LinkedHosts(service(Pairing.class).hosts());
    }

    /** The linked hosts, only to show their names: none while pairing is away, so that ids are shown instead. */
    protected final LinkedHosts hostNames() {
        return new LinkedHosts(
                services().find(Pairing.class).map(Pairing::hosts).orElse(List.of()));
    }

    /**
     * Writes into the audit what a module did that cannot do so itself, because it is below the audit. While the audit
     * is being replaced, the line is only in the log.
     */
    protected final void record(AuditEvent event) {
        services()
                .find(Audit.class)
                .ifPresentOrElse(
                        audit -> audit.record(event),
                        () -> LOG.warn("The audit is away, so it misses {}: {}", event.action(), event.detail()));
    }

    /** The session in which the command runs. */
    protected final Session session() {
        return injected(session);
    }

    /** The file of this machine that a word names; refused if the command comes from another machine. */
    protected final Path file(String word) throws UsageException {
        if (session().get(ClientFiles.VARIABLE) instanceof ClientFiles client && client.remote()) {
            throw new UsageException("With --host the agent cannot use " + word + ". Only content:add and host:restore"
                    + " send a file, if it is a readable one and no folder. Else use standard input or output.");
        }
        return session().currentDir().resolve(word).normalize();
    }

    /** The client's files, if the one that a word names has to come from there because the agent cannot read it. */
    protected final Optional<ClientFiles> sentByClient(String word) throws UsageException {
        return session().get(ClientFiles.VARIABLE) instanceof ClientFiles client
                        && client.sizes().containsKey(word)
                        && (client.remote() || !Files.isRegularFile(file(word)) || !Files.isReadable(file(word)))
                ? Optional.of(client)
                : Optional.empty();
    }

    /** Opens the file that a word names, here or at the client; the caller closes it. */
    protected final InputStream open(String word) throws IOException, UsageException {
        Optional<ClientFiles> client = sentByClient(word);
        if (client.isPresent()) {
            session().put(CommandOutput.ASKS, false); // the file takes the place of standard input
            return client.get().open().apply(word);
        }
        Path path = file(word);
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new UsageException("The agent cannot read a file " + path + ".");
        }
        return Files.newInputStream(path);
    }

    private static <T> T injected(@Nullable T field) {
        if (field == null) {
            throw new IllegalStateException("Karaf did not inject this");
        }
        return field;
    }

    /** All arguments of a command that takes several; options behind them are applied too. */
    protected final List<String> arguments(List<String> words) throws UsageException {
        return new LateOptions(this).take(words);
    }

    /**
     * The one argument of a command that takes at most one; options behind it are applied too.
     *
     * @param words all that Karaf took for arguments
     * @param what it is, for people
     */
    protected final @Nullable String argument(List<String> words, String what) throws UsageException {
        List<String> arguments = arguments(words);
        if (arguments.size() > 1) {
            throw new UsageException("One " + what + " at a time, not " + arguments.size() + ".");
        }
        return arguments.isEmpty() ? null : arguments.get(0);
    }

    /** Like {@link #argument}, but it must be given. */
    protected final String required(List<String> words, String what) throws UsageException {
        String argument = argument(words, what);
        if (argument == null) {
            throw new UsageException("Which " + what + "? Try --help.");
        }
        return argument;
    }

    /**
     * The value of an option that takes a number. It is declared as text, since Karaf does not convert numbers of an
     * option in its usual place.
     */
    protected static int number(String option, String text, int least, int most) throws UsageException {
        try {
            int number = Integer.parseInt(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new UsageException(option + " needs a number, not " + text + ".");
        }
        throw new UsageException("%s takes %d to %d, not %s.".formatted(option, least, most, text));
    }
}
