package org.bowline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Job;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.impl.action.command.ManagerImpl;
import org.apache.karaf.shell.impl.console.SessionFactoryImpl;
import org.apache.karaf.shell.support.CommandException;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.spi.shell.ShellClient;

/**
 * Runs a module's commands in Karaf's shell, as if a script had called {@code bin/bowline}, but without OSGi or a
 * socket.
 */
public final class CommandRunner {
    private static final ThreadIOImpl STREAMS = new ThreadIOImpl(); // shared, because it replaces System.out

    static {
        STREAMS.start();
    }

    private final SessionFactoryImpl factory = new SessionFactoryImpl(STREAMS);

    /** The exit code, standard output and standard error of a command. */
    public record Result(int code, String out, String error) {}

    /** @param services the services available to the commands */
    public CommandRunner(List<Class<?>> commands, Object... services) {
        factory.register(TestServices.context(List.of(services)));
        commands.forEach(new ManagerImpl(factory, factory)::register);
    }

    /** Returns a pairing service that lists a single other host, so that a command can look that host up by name. */
    public static Pairing pairingWith(HostId id, String name) {
        return pairingWith(id, name, new HostRow.Cell("healthy", 100, "", ""));
    }

    /** @param cell the host's content state and health */
    public static Pairing pairingWith(HostId id, String name, HostRow.Cell cell) {
        HostRow row = new HostRow(
                id,
                name,
                List.of(),
                5080,
                false,
                Optional.empty(),
                HostRow.Status.READY,
                cell,
                cell,
                "0.1.0",
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return TestServices.proxy(Pairing.class, (self, method, arguments) -> List.of(row));
    }

    /** Runs a command with empty standard input. No word may contain a single quote. */
    public Result run(String command, String... words) throws Exception {
        return runWithInput("", command, words);
    }

    /** Like {@link #run}, with the given standard input. */
    public Result runWithInput(String input, String command, String... words) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        Session session = factory.create(
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(error, true, UTF_8));
        session.put(ShellClient.VARIABLE, new ShellClient() {
            @Override
            public Optional<OutputStream> binary() {
                return Optional.of(out);
            }
        });
        CommandSession shell = (CommandSession) session.get(".commandSession");
        CompletableFuture<Integer> code = new CompletableFuture<>();
        shell.setJobListener((job, before, now) -> {
            if (now == Job.Status.Done) {
                code.complete(job.result().error());
            }
        });
        try {
            shell.execute(
                    command + Stream.of(words).map(word -> " '" + word + "'").collect(Collectors.joining()));
            return new Result(code.get(), out.toString(UTF_8), error.toString(UTF_8));
        } catch (CommandException e) {
            return new Result(2, out.toString(UTF_8), error.toString(UTF_8) + e.getMessage());
        } finally {
            session.close();
        }
    }
}
