package org.bowline.spi.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.felix.service.command.Process;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.bowline.api.operation.Operation;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.base.file.AtomicFiles;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/** The base class of all commands. See the package documentation for an example. */
public abstract class BowlineCommand implements Action {
    /** Exit code for success. */
    public static final int OK = 0;

    /** Exit code if the user did not confirm. */
    protected static final int CANCELLED = 1;

    /** Exit code if the change was refused. */
    public static final int REFUSED = 5;

    /** Exit code if the wait timed out. */
    public static final int TIMEOUT = 8;

    /** Exit code for partial success, for example if a host is unreachable or has failed. */
    public static final int PARTIAL_FAILURE = 9;

    private static final int MAX_WAIT = 86_400; // seconds

    @Reference
    private @Nullable Session session;

    @Reference
    private @Nullable BundleContext bundles;

    /** Writes the content of a file. */
    public interface Content {
        /** Writes the content to the stream, without closing it. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Runs the command and sets its exit code. The code is not returned, because Gogo would print it into a pipe and
     * treat it as success.
     */
    @Override
    public final @Nullable Object execute() throws Exception {
        // Gogo names the thread after the whole command line, which would put any secret in it into thread dumps.
        Thread.currentThread().setName("bowline-command");
        CommandOutput out = new CommandOutput(Objects.requireNonNull(session));
        try {
            require(requiredRole(getClass()));
            LateOptions.apply(this);
            checkOptions();
            Process.Utils.current().error(run(out));
        } catch (CommandOutput.Declined e) {
            out.warn("Nothing was changed.");
            Process.Utils.current().error(CANCELLED);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.FORBIDDEN) {
                client().onForbidden(e);
            }
            out.refused(e.refusal() == Refusal.STARTING ? withCause(e) : e);
            Process.Utils.current().error(e.refusal().exitCode());
        }
        return null;
    }

    /** Replaces the refusal if the installer knows why a module is unavailable. */
    private RefusedException withCause(RefusedException unavailable) {
        RefusedException cause = StartupProblem.refusal(services().installer(), "The service behind this command");
        return cause.refusal() == Refusal.STARTING ? unavailable : cause;
    }

    /** Returns the role that a command class declares with {@link RequiresRole}, or admin if it declares none. */
    public static Role requiredRole(Class<?> command) {
        RequiresRole declared = command.getAnnotation(RequiresRole.class);
        return declared == null ? Role.ADMIN : declared.value();
    }

    /** Returns the role of the user running the command. */
    protected final Role role() {
        return client().role();
    }

    /** Refuses the command unless the user has the given role. Call it for options that need a higher role. */
    protected final void require(Role needed) throws RefusedException {
        if (!role().covers(needed)) {
            Command command = getClass().getAnnotation(Command.class);
            throw new RefusedException(
                    Refusal.FORBIDDEN,
                    "Running %s:%s with these arguments requires the %s role, but your role is %s"
                            .formatted(command.scope(), command.name(), needed.label(), role().label()));
        }
        client().onAuthorised(needed);
    }

    /** Lets a base class reject invalid options before the command changes anything. */
    void checkOptions() throws UsageException {}

    /**
     * Runs the command.
     *
     * @return the exit code
     */
    protected abstract int run(CommandOutput out) throws Exception;

    /** Gives access to the services of all modules. */
    protected final ServiceLookup services() {
        return new ServiceLookup(Objects.requireNonNull(bundles));
    }

    /**
     * Returns a service provided by any module. If the service is unavailable, the command is refused with exit code 7.
     */
    protected final <T> T service(Class<T> type) throws RefusedException {
        return services()
                .find(type)
                .orElseThrow(() ->
                        new RefusedException(Refusal.STARTING, "The service behind this command is not available yet"));
    }

    /**
     * Blocks until an operation has completed, and prints its steps and its last error. There is no time limit, because
     * the steps have their own deadlines.
     *
     * @throws RefusedException of the type {@code failed} if the operation fails or is paused; {@code NOT_FOUND} if it
     *     disappears
     */
    protected final Operation awaitOperation(CommandOutput out, String id, RefusalType failed)
            throws RefusedException, InterruptedException {
        OperationFollower follower = new OperationFollower(services(), out);
        Optional<Operation> settled = Optional.empty();
        while (settled.isEmpty()) {
            settled = follower.follow(id, Duration.ofSeconds(MAX_WAIT));
        }
        Operation operation = settled.get();
        if (operation.status() != Operation.Status.COMPLETED) {
            throw new RefusedException(
                    failed, operation.reason().map(Reason::detail).orElse(operation.title()));
        }
        return operation;
    }

    /** Returns the linked hosts. */
    protected final LinkedHosts hosts() throws RefusedException {
        return new LinkedHosts(service(Pairing.class).hosts());
    }

    /**
     * Returns the host identified by the single argument (a name, address or id), or this host if there is no argument.
     */
    protected final HostRow host(List<String> words) throws RefusedException, UsageException {
        String named = argument(words, "host");
        return named == null ? hosts().self() : hosts().resolve(named);
    }

    /**
     * Returns the linked hosts, for looking up display names. The result is empty while the pairing module is
     * unavailable, so ids are shown instead.
     */
    protected final LinkedHosts hostNames() {
        return new LinkedHosts(
                services().find(Pairing.class).map(Pairing::hosts).orElse(List.of()));
    }

    private ShellClient client() {
        return CommandOutput.client(Objects.requireNonNull(session));
    }

    /**
     * Resolves an argument to a path on the agent's machine, ignoring a leading {@code @}. Not allowed with
     * {@code --host}.
     */
    protected final Path file(String word) throws UsageException {
        if (client().remote()) {
            throw new UsageException("Cannot use " + word + ": the agent's files are not accessible with --host."
                    + " To send a readable local file, use @FILE. Otherwise, use standard input or output.");
        }
        return Objects.requireNonNull(session)
                .currentDir()
                .resolve(word.replaceFirst("^@", ""))
                .normalize();
    }

    /**
     * Returns the size in bytes of the named file if {@link #open} would read it from the client, or empty otherwise.
     */
    protected final OptionalLong sentByClient(String word) throws UsageException {
        Long size = client().files().get(word);
        return size != null && (client().remote() || !isReadable(file(word)))
                ? OptionalLong.of(size)
                : OptionalLong.empty();
    }

    /**
     * Opens the file named by an argument; the caller must close the stream. If the argument is {@code @FILE} and the
     * agent cannot read the file, the client sends it in place of standard input. The command cannot prompt the user
     * after that.
     */
    protected final InputStream open(String word) throws IOException, UsageException {
        if (sentByClient(word).isPresent()) {
            return client().open(word);
        }
        if (!isReadable(file(word))) {
            throw new UsageException("The agent cannot read " + file(word)
                    + (word.startsWith("@") ? "." : ". To have the client send the file, write @" + word));
        }
        return Files.newInputStream(file(word));
    }

    private static boolean isReadable(Path file) {
        return Files.isRegularFile(file) && Files.isReadable(file);
    }

    /**
     * Writes a new file, syncs it to disk, and prints its size. Deletes the file if writing fails.
     *
     * @param word the file name, usually the value of {@code -o}; null for standard output
     */
    protected final void write(CommandOutput out, @Nullable String word, Content content)
            throws IOException, UsageException {
        if (word == null) {
            content.writeTo(out.binary());
            return;
        }
        Path file = file(word);
        OutputStream bytes = create(file);
        try (bytes) {
            content.writeTo(bytes);
        } catch (IOException e) {
            Files.delete(file);
            throw e;
        }
        AtomicFiles.force(file);
        out.line("Wrote %s, %s.", file, CommandOutput.size(Files.size(file)));
    }

    private static OutputStream create(Path file) throws IOException, UsageException {
        try {
            return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(file + " already exists. Choose a different file name.");
        } catch (FileSystemException e) {
            throw new UsageException("The agent cannot write " + file + ". Omit -o and redirect the output instead.");
        }
    }

    /**
     * Returns the command's single optional argument, or null if it was omitted.
     *
     * @param what the name of the argument in error messages, such as {@code host}
     */
    protected static @Nullable String argument(List<String> words, String what) throws UsageException {
        if (words.size() > 1) {
            throw new UsageException("Expected one " + what + ", but got " + words.size() + ".");
        }
        return words.isEmpty() ? null : words.get(0);
    }

    /** Like {@link #argument}, but the argument is required. */
    protected static String required(List<String> words, String what) throws UsageException {
        String argument = argument(words, what);
        if (argument == null) {
            throw new UsageException("Missing argument: " + what + ". See --help.");
        }
        return argument;
    }

    /** Parses the value of {@code --wait}, in seconds. The maximum is one day. */
    protected static Duration waitTime(String seconds) throws UsageException {
        return Duration.ofSeconds(number("--wait", seconds, 0, MAX_WAIT));
    }

    /**
     * Parses the value of a numeric option. Such options are declared as strings, because Karaf does not convert
     * numeric values for options that precede the arguments.
     */
    protected static int number(String option, String text, int min, int max) throws UsageException {
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new UsageException(option + " must be a number, not " + text + ".");
        }
        throw new UsageException("%s must be between %d and %d, not %s.".formatted(option, min, max, text));
    }
}
