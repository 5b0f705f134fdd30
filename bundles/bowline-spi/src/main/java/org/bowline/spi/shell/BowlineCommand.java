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
import java.util.OptionalLong;
import org.apache.felix.service.command.Process;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.Session;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.StartupProblem;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.base.file.AtomicFiles;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/** The base of all commands. See the package for an example. */
public abstract class BowlineCommand implements Action {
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

    private static final int LONGEST_WAIT = 86_400; // seconds

    @Reference
    private @Nullable Session session;

    @Reference
    private @Nullable BundleContext bundles;

    /** Writes the content of a file. */
    public interface Content {
        /** Does not close the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Sets the exit code like a process: gogo would print a result into a pipe, and count it as success. */
    @Override
    public final @Nullable Object execute() throws Exception {
        LateOptions.apply(this);
        checkOptions();
        CommandOutput out = new CommandOutput(Objects.requireNonNull(session));
        try {
            Process.Utils.current().error(run(out));
        } catch (CommandOutput.Declined e) {
            out.warn("Nothing was changed.");
            Process.Utils.current().error(CANCELLED);
        } catch (RefusedException e) {
            out.refused(
                    e.refusal() == Refusal.STARTING
                            ? StartupProblem.refusal(services().installer(), "The service behind this command")
                            : e);
            Process.Utils.current().error(e.refusal().exitCode());
        }
        return null;
    }

    /** Lets a base class refuse its options before the command changes anything. */
    void checkOptions() throws UsageException {}

    /**
     * Runs the command.
     *
     * @return the exit code
     */
    protected abstract int run(CommandOutput out) throws Exception;

    /** The services of all modules. */
    protected final ServiceLookup services() {
        return new ServiceLookup(Objects.requireNonNull(bundles));
    }

    /** A service of this or another module; refused with exit code 7 while it is unavailable. */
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

    /** The host whose name, address or id is the only argument; this host if there is no argument. */
    protected final HostRow host(List<String> words) throws RefusedException, UsageException {
        String named = argument(words, "host");
        return named == null ? hosts().self() : hosts().named(named);
    }

    /** The linked hosts, only to show their names: none while pairing is away, so that ids are shown instead. */
    protected final LinkedHosts hostNames() {
        return new LinkedHosts(
                services().find(Pairing.class).map(Pairing::hosts).orElse(List.of()));
    }

    private ShellClient client() {
        return CommandOutput.client(Objects.requireNonNull(session));
    }

    /** The path on the agent's machine that a word names, without a leading {@code @}. Refused over {@code --host}. */
    protected final Path file(String word) throws UsageException {
        if (client().remote()) {
            throw new UsageException("With --host the agent cannot use " + word + ". To send a readable file of your"
                    + " machine, write @FILE. Otherwise use standard input or output.");
        }
        return Objects.requireNonNull(session)
                .currentDir()
                .resolve(word.replaceFirst("^@", ""))
                .normalize();
    }

    /** The size in bytes of the file that a word names, if {@link #open} gets it from the client. */
    protected final OptionalLong sentByClient(String word) throws UsageException {
        Long size = client().files().get(word);
        return size != null && (client().remote() || !isReadable(file(word)))
                ? OptionalLong.of(size)
                : OptionalLong.empty();
    }

    /**
     * Opens the file that a word names; the caller closes it. If the word is {@code @FILE} and the agent cannot read
     * the file, the client sends it instead of standard input. The user cannot answer questions after that.
     */
    protected final InputStream open(String word) throws IOException, UsageException {
        if (sentByClient(word).isPresent()) {
            return client().open(word);
        }
        if (!isReadable(file(word))) {
            throw new UsageException("The agent cannot read a file " + file(word)
                    + (word.startsWith("@") ? "." : ". If you can, let bin/bowline send it: @" + word));
        }
        return Files.newInputStream(file(word));
    }

    private static boolean isReadable(Path file) {
        return Files.isRegularFile(file) && Files.isReadable(file);
    }

    /**
     * Writes a new file, waits for the disk, and prints the size. Deletes the file if that fails.
     *
     * @param word names the file, as the value of {@code -o} does; null for standard output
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
            throw new UsageException(file + " exists. Name a new file.");
        } catch (FileSystemException e) {
            throw new UsageException("The agent cannot write " + file + ". Leave out -o, and redirect the output.");
        }
    }

    /**
     * The argument of a command that takes at most one; null if there is none.
     *
     * @param what names it in the message, such as {@code host}
     */
    protected static @Nullable String argument(List<String> words, String what) throws UsageException {
        if (words.size() > 1) {
            throw new UsageException("One " + what + " at a time, not " + words.size() + ".");
        }
        return words.isEmpty() ? null : words.get(0);
    }

    /** Like {@link #argument}, but it must be given. */
    protected static String required(List<String> words, String what) throws UsageException {
        String argument = argument(words, what);
        if (argument == null) {
            throw new UsageException("Which " + what + "? Try --help.");
        }
        return argument;
    }

    /** The value of the option {@code --wait}, which is given in seconds, up to one day. */
    protected static Duration waitTime(String seconds) throws UsageException {
        return Duration.ofSeconds(number("--wait", seconds, 0, LONGEST_WAIT));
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
