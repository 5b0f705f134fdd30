package org.bowline.shell.server;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.impl.action.command.ManagerImpl;
import org.apache.karaf.shell.impl.console.SessionFactoryImpl;
import org.bowline.api.RefusedException;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;
import org.bowline.shell.FakePairing;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.WordCompleter;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestServices;

/** Karaf's shell and its socket, running in this JVM without OSGi. */
public final class TestShell implements AutoCloseable {
    final SessionFactoryImpl factory;
    final Path base;
    final TestHost host;
    private static final ThreadIOImpl STREAMS = new ThreadIOImpl(); // shared by all shells, as in Karaf

    static {
        STREAMS.start();
    }

    final SessionBanner banner = new SessionBanner();
    final MemoryAudit audit = new MemoryAudit(FakePairing.SELF);
    /**
     * The services that the server sees. The commands use a separate set of services, and therefore a separate audit
     * log.
     */
    final List<Object> ofServer = new CopyOnWriteArrayList<>(List.of(audit));

    /** The refusals that the server has reported for auditing. */
    final List<RefusedException> forbidden = new CopyOnWriteArrayList<>();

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
     * The result of a command.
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

    /** Runs one command, and returns the command that its client would run after a restart of the agent, if any. */
    public String resumption(String... words) throws IOException {
        try (TestClient client = TestClient.command(socket(), "", '"' + String.join("\", \"", words) + '"')) {
            client.awaitExit();
            return client.resumesWith;
        }
    }

    /** Runs a command the way the REST API does for {@code bowline --host}, using a token with the given role. */
    public Ran runRemotely(Role role, String... words) throws IOException, InterruptedException {
        Pipe request = Pipe.open();
        Pipe response = Pipe.open();
        new ShellFrame(ShellFrame.HELLO, ApiJson.bytes(Map.of("command", words))).write(request.sink());
        Thread rest = NamedThreads.start(
                "test-rest",
                () -> server.serve(
                                Channels.newInputStream(request.source()),
                                Channels.newOutputStream(response.sink()),
                                "laptop",
                                "token:1",
                                role.label(),
                                "192.0.2.9")
                        .ifPresent(forbidden::add));
        StringBuilder out = new StringBuilder();
        StringBuilder error = new StringBuilder();
        ShellFrame frame = ShellFrame.read(response.source()).orElseThrow();
        while (frame.type() != ShellFrame.EXIT) {
            (frame.type() == ShellFrame.OUT ? out : error).append(new String(frame.bytes(), StandardCharsets.UTF_8));
            frame = ShellFrame.read(response.source()).orElseThrow();
        }
        request.sink().close();
        rest.join();
        return new Ran(ByteBuffer.wrap(frame.bytes()).getInt(), out.toString(), error.toString());
    }

    /** Types a command, runs the task while the command asks for confirmation, confirms, and returns the screen. */
    public String confirmAfter(String command, Runnable task) throws IOException {
        try (TestClient client = TestClient.terminal(socket())) {
            client.awaitScreen("> ");
            client.type(command + "\r");
            client.awaitScreen("[y/N]");
            task.run();
            client.type("y\r");
            client.awaitPrompt(2);
            return client.screen();
        }
    }

    /** Types the text followed by Tab, and returns the screen. */
    public String completed(String typed) throws IOException {
        try (TestClient client = TestClient.terminal(socket())) {
            client.awaitScreen("> ");
            client.type(typed + "\t");
            client.awaitScreen(typed);
            client.type("\u0001echo \r"); // Ctrl-A moves to the start of the line so that echo can be inserted
            client.awaitPrompt(2);
            return client.screen();
        }
    }

    /** Opens the socket. Can be called again after {@link #stopServer}. */
    void open() throws IOException {
        open(Duration.ZERO);
    }

    /** @param startup how long to wait for missing commands */
    void open(Duration startup) throws IOException {
        server = new ShellServer(factory, host, banner, TestServices.context(ofServer), startup);
        server.start(config(socket().toString()));
    }

    /** Sets the group's banner. */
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

    /** Makes the audit log unavailable, as during an update of its module. */
    void withoutAudit() {
        ofServer.remove(audit);
    }

    /** Closes the socket, but leaves Karaf's shell running. */
    void stopServer() throws IOException {
        server.stop();
    }

    Path socket() {
        return base.resolve("run").resolve("shell.sock");
    }

    /** Registers commands, along with the services they need from other modules. */
    public void install(List<Class<?>> commands, Object... modules) {
        services.addAll(List.of(modules));
        ManagerImpl manager = new ManagerImpl(factory, factory);
        commands.forEach(manager::register);
    }

    /** Returns all commands in the scopes, and all completers. */
    public static List<Class<?>> commands(String... scopes) {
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
                            && (command == null || List.of(scopes).contains(command.scope()))) {
                        found.add(type);
                    }
                }
            }
            return found;
        } catch (IOException | URISyntaxException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot list the commands", e);
        }
    }

    /** Registers a command that is defined by a test. */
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

    /** Stops the shell and waits for the session threads, which may still be writing their history. */
    @Override
    public void close() throws Exception {
        server.stop();
        factory.stop();
        await().until(() -> Thread.getAllStackTraces().keySet().stream().noneMatch(TestShell::isSessionThread));
    }

    private static boolean isSessionThread(Thread thread) {
        return thread.getName().startsWith("bowline-shell-");
    }
}
