package org.bowline.shell.server;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.impl.action.command.ManagerImpl;
import org.apache.karaf.shell.impl.console.SessionFactoryImpl;
import org.bowline.shell.FakePairing;
import org.bowline.spi.shell.WordCompleter;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestServices;

/** Karaf's own shell behind its socket, in this JVM and without OSGi. */
public final class TestShell implements AutoCloseable {
    final SessionFactoryImpl factory;
    final Path base;
    final TestHost host;
    private static final ThreadIOImpl STREAMS = new ThreadIOImpl(); // as in Karaf, one for all

    static {
        STREAMS.start();
    }

    final SessionBanner banner = new SessionBanner();
    final MemoryAudit audit = new MemoryAudit(FakePairing.SELF);
    /** What the server itself finds; apart from the services of commands, so that their audit has only their lines. */
    final List<Object> ofServer = new CopyOnWriteArrayList<>(List.of(audit));

    private final List<Object> services = new CopyOnWriteArrayList<>();
    ShellServer server;

    public TestShell(Path base) throws IOException {
        this.base = base;
        Path etc = Files.createDirectories(base.resolve("etc"));
        Files.writeString(etc.resolve("org.apache.karaf.shell.cfg"), "disableEofExit=false\n");
        System.setProperty("karaf.etc", etc.toString());
        System.setProperty("karaf.home", base.toString());
        factory = new SessionFactoryImpl(STREAMS);
        factory.register(TestServices.context(services));
        host = TestHost.linkable("alpha", Files.createDirectories(base.resolve("data")));
        open();
    }

    /**
     * What one command did.
     *
     * @param code the exit code
     * @param out standard output
     * @param error standard error
     */
    public record Ran(int code, String out, String error) {}

    /** Runs one command as a script would, without a terminal. */
    public Ran run(String input, String... words) throws IOException {
        String json = '"' + String.join("\", \"", words) + '"';
        try (TestClient client = TestClient.command(socket(), input, json)) {
            int code = client.awaitExit();
            return new Ran(code, client.screen(), client.error());
        }
    }

    /** What stands on the screen after somebody typed this and Tab. */
    public String completed(String typed) throws IOException {
        try (TestClient client = TestClient.terminal(socket())) {
            client.awaitScreen("> ");
            client.type(typed + "\t");
            client.awaitScreen(typed);
            client.type("\u0001echo \r"); // Ctrl-A: echoes what was completed
            client.awaitPrompt(2);
            return client.screen();
        }
    }

    /** Opens the socket, again after {@link #shut}. */
    void open() throws IOException {
        open(Duration.ZERO);
    }

    /** @param startup for how long missing commands are waited for */
    void open(Duration startup) throws IOException {
        server = new ShellServer(factory, host, banner, TestServices.context(ofServer), startup);
        server.start(config(socket().toString()));
    }

    /** The group's banner says that from now on. */
    void banner(String text) {
        banner.change(new SessionBanner.Config() {
            @Override
            public String text() {
                return text;
            }

            @Override
            public Class<? extends Annotation> annotationType() {
                return SessionBanner.Config.class;
            }
        });
    }

    /** Takes the audit away, as an update of it does. */
    void withoutAudit() {
        ofServer.remove(audit);
    }

    /** Closes the socket; the shell lives on. */
    void shut() throws IOException {
        server.stop();
    }

    Path socket() {
        return base.resolve("run").resolve("shell.sock");
    }

    /** Adds commands, and services of other modules that they use. */
    public void install(List<Class<?>> commands, Object... modules) {
        services.addAll(List.of(modules));
        ManagerImpl manager = new ManagerImpl(factory, factory);
        commands.forEach(manager::register);
    }

    /** All commands of a scope, and all completers. */
    public static List<Class<?>> commands(String scope) {
        try {
            Path classes = Path.of(ShellServer.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            List<Class<?>> found = new ArrayList<>(List.of(WordCompleter.HostName.class));
            try (Stream<Path> files = Files.walk(classes)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".class")).toList()) {
                    String name = classes.relativize(file).toString().replaceFirst("\\.class$", "");
                    Class<?> type = Class.forName(name.replace('/', '.'), false, TestShell.class.getClassLoader());
                    Command command = type.getAnnotation(Command.class);
                    if (type.isAnnotationPresent(Service.class)
                            && (command == null || command.scope().equals(scope))) {
                        found.add(type);
                    }
                }
            }
            return found;
        } catch (IOException | URISyntaxException | ClassNotFoundException e) {
            throw new IllegalStateException("no list of commands", e);
        }
    }

    /** Adds one command that a test wrote. */
    void install(Class<? extends Action> command) {
        new ManagerImpl(factory, factory).register(command);
    }

    static ShellServer.Config config(String socket) {
        return new ShellServer.Config() {
            @Override
            public String socket() {
                return socket;
            }

            @Override
            public Class<? extends Annotation> annotationType() {
                return ShellServer.Config.class;
            }
        };
    }

    /** Waits for the threads of all sessions: they may still write their history. */
    @Override
    public void close() throws Exception {
        server.stop();
        factory.stop();
        await().until(() -> Thread.getAllStackTraces().keySet().stream().noneMatch(TestShell::isOfASession));
    }

    private static boolean isOfASession(Thread thread) {
        return thread.getName().startsWith("bowline-shell-");
    }
}
