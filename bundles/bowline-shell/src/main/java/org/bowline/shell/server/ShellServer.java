package org.bowline.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.bowline.api.identity.Host;
import org.bowline.api.rest.RemoteShell;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;
import org.bowline.spi.shell.ServiceLookup;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on a Unix socket, where {@code bin/bowline} opens a session of Karaf's shell or runs one command. Whoever may
 * open the socket is the agent's admin, so only the owner of the agent's files may. Owns the thread
 * {@code bowline-shell} and a few per client. REST passes on the clients of other machines.
 */
@Component(
        service = RemoteShell.class,
        immediate = true,
        configurationPid = "bowline.shell",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = ShellServer.Config.class)
public final class ShellServer implements RemoteShell {
    @ObjectClassDefinition(name = "Bowline shell")
    public @interface Config {
        @AttributeDefinition(
                name = "Path of the Unix domain socket",
                description = "At most 107 bytes; its directory is kept to the owner.")
        String socket();
    }

    private static final Logger LOG = LoggerFactory.getLogger(ShellServer.class);
    private static final int MAX_CLIENTS = 16; // a session costs about five threads
    private static final int MAX_REMOTE = 8; // besides those; each also holds a thread of the web server
    private static final Duration STARTUP = Duration.ofSeconds(10); // for which a missing command is waited for
    private static final Duration LAST_WORDS = Duration.ofSeconds(3);

    private final SessionFactory factory;
    private final ModuleCommands commands;
    private final Host host;
    private final SessionBanner banner;
    private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger remote = new AtomicInteger(); // how many of them come from other machines

    private @Nullable SocketFile file;
    private @Nullable ServerSocketChannel server;

    @Activate // wiring only, so that a test may build one without starting it
    public ShellServer(
            @Reference SessionFactory factory,
            @Reference Host host,
            @Reference SessionBanner banner,
            BundleContext bundles) {
        this(factory, host, banner, bundles, STARTUP);
    }

    ShellServer(SessionFactory factory, Host host, SessionBanner banner, BundleContext bundles, Duration startup) {
        this.commands = new ModuleCommands(
                factory.getRegistry(), new ServiceLookup(bundles), System.nanoTime() + startup.toNanos());
        this.factory = factory;
        this.host = host;
        this.banner = banner;
    }

    @Activate
    void start(Config config) throws IOException {
        keepHistory();
        System.setProperty("karaf.shell.suppress.welcome", "true"); // there is our own banner
        SocketFile path = new SocketFile(Path.of(config.socket()));
        ServerSocketChannel listening = path.listen();
        file = path;
        server = listening;
        NamedThreads.start("bowline-shell", () -> accept(listening));
        LOG.info("The shell opens at {}", config.socket());
    }

    /** Karaf would keep it in the home of whoever runs the agent, for all to read. */
    private void keepHistory() throws IOException {
        Path history = host.data().resolve("shell").resolve("history");
        Files.createDirectories(history.getParent());
        Files.setPosixFilePermissions(history.getParent(), PosixFilePermissions.fromString("rwx------"));
        if (Files.notExists(history)) {
            Files.createFile(history);
        }
        Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-------"));
        System.setProperty("karaf.history", history.toString());
    }

    private void accept(ServerSocketChannel from) {
        while (from.isOpen()) {
            try {
                connect(from.accept());
            } catch (ClosedChannelException e) {
                LOG.debug("The socket is closed, or a client went at once", e);
            } catch (IOException | OutOfMemoryError e) { // or no thread can be made
                LOG.warn("The shell cannot be opened now; it tries again: {}", e.toString());
                pause();
            }
        }
    }

    /** Without a pause a core would do nothing but try, such as while no file can be opened. */
    private static void pause() {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
            LOG.debug("Interrupted while it waits to accept clients; it goes on", e);
        }
    }

    private void connect(SocketChannel client) throws IOException {
        if (connections.size() - remote.get() >= MAX_CLIENTS) {
            refuse(client, MAX_CLIENTS);
            return;
        }
        ClientConnection connection = new ClientConnection(client, (hello, writer) -> session(hello, client, writer));
        connections.add(connection);
        try {
            connection.start(() -> connections.remove(connection));
        } catch (OutOfMemoryError e) { // no thread can be made
            connections.remove(connection);
            client.close();
            throw e;
        }
    }

    private ClientSession session(ClientHello hello, SocketChannel socket, FrameWriter writer) throws IOException {
        ShellUser client = ShellUser.at(socket, commands.services());
        return hello.interactive()
                ? new InteractiveSession(factory, commands, host.facts(), banner.text(), client, hello, writer)
                : new SingleCommandSession(factory, commands, client, hello, writer);
    }

    @Override
    public void serve(InputStream in, OutputStream out, String user, String source) {
        StreamChannel channel = new StreamChannel(in, out);
        ShellUser client = new ShellUser(user, "The API token " + user + " from " + source, true, commands.services());
        ClientConnection connection = new ClientConnection(
                channel, (hello, writer) -> new SingleCommandSession(factory, commands, client, hello, writer));
        try {
            if (remote.incrementAndGet() > MAX_REMOTE) {
                refuse(channel, MAX_REMOTE);
            } else {
                connections.add(connection);
                connection.serve();
            }
        } finally {
            connections.remove(connection);
            remote.decrementAndGet();
            channel.release();
        }
    }

    private static void refuse(ByteChannel client, int limit) {
        String message = limit + " shell sessions are open already.\nEnd one of them first.\n";
        try (client) {
            ShellFrame.of(ShellFrame.ERROR, message).write(client);
            ShellFrame.exit(5).write(client);
        } catch (IOException e) {
            LOG.debug("A client that was refused had gone: {}", e.toString());
        }
    }

    /** Waits only a short time for clients that do not read. */
    private void stopClients() {
        List<ClientConnection> open = List.copyOf(connections);
        open.forEach(ClientConnection::stop);
        long end = System.nanoTime() + LAST_WORDS.toNanos();
        try {
            for (ClientConnection connection : open) {
                connection.awaitEnd(end);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Deactivate
    void stop() throws IOException {
        if (server != null) {
            server.close();
        }
        stopClients();
        connections.forEach(ClientConnection::close);
        if (file != null) {
            file.remove();
        }
    }
}
