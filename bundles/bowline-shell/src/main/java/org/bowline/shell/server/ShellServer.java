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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.karaf.shell.api.console.SessionFactory;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Host;
import org.bowline.api.rest.RemoteShell;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;
import org.bowline.spi.rest.Role;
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
 * Listens on the Unix socket through which {@code bin/bowline} opens a session of Karaf's shell or runs a single
 * command. Anyone who can open the socket is an admin, so only the owner of the agent's files has access to it. The
 * REST module forwards remote clients, whose role is set by their API token.
 *
 * <p>Owns the thread {@code bowline-shell} and a few threads per client.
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
                description = "At most 107 bytes. Only the owner can access the socket's directory.")
        String socket();
    }

    private static final Logger LOG = LoggerFactory.getLogger(ShellServer.class);
    private static final int MAX_CLIENTS = 16; // a session costs about five threads
    private static final int MAX_REMOTE = 8; // in addition to local clients; each also occupies a web server thread
    private static final int RESERVED_FOR_ADMINS = 2; // remote slots; keeps viewers from locking admins out
    private static final Duration STARTUP = Duration.ofSeconds(10); // how long to wait for a missing command
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);

    private final SessionFactory factory;
    private final ModuleCommands commands;
    private final Host host;
    private final SessionBanner banner;
    private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger remote = new AtomicInteger(); // the number of remote connections

    private @Nullable SocketFile file;
    private @Nullable ServerSocketChannel server;

    @Activate // only assigns fields, so that a test can create a server without starting it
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
        configureHistory();
        System.setProperty("karaf.shell.suppress.welcome", "true"); // Bowline prints its own banner
        SocketFile path = new SocketFile(Path.of(config.socket()));
        ServerSocketChannel listening = path.listen();
        file = path;
        server = listening;
        NamedThreads.start("bowline-shell", () -> accept(listening));
        LOG.info("The shell is listening on {}", config.socket());
    }

    /** Moves the history file into the data directory. Karaf's default is a world-readable file in the user's home. */
    private void configureHistory() throws IOException {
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
                connect(from.accept(), from);
            } catch (ClosedChannelException e) {
                LOG.debug("The shell socket was closed, or a client disconnected immediately", e);
            } catch (IOException | OutOfMemoryError e) { // OutOfMemoryError means that no thread could be created
                LOG.warn("Cannot accept a shell client, retrying: {}", e.toString());
                pause();
            }
        }
    }

    /** Avoids a busy loop while a failure persists, for example when the process has run out of file descriptors. */
    private static void pause() {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
            LOG.debug("Interrupted while waiting to accept shell clients; continuing", e);
        }
    }

    private void connect(SocketChannel client, ServerSocketChannel listener) throws IOException {
        if (connections.size() - remote.get() >= MAX_CLIENTS) {
            refuse(client, MAX_CLIENTS);
            return;
        }
        ClientConnection connection = new ClientConnection(client, (hello, writer) -> session(hello, client, writer));
        connections.add(connection);
        if (!listener.isOpen()) { // stop() may already have closed the other connections
            connections.remove(connection);
            client.close();
            return;
        }
        try {
            connection.start(() -> connections.remove(connection));
        } catch (OutOfMemoryError e) { // no thread could be created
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
    public Optional<RefusedException> serve(
            InputStream in, OutputStream out, String user, String account, String role, String source) {
        AtomicReference<RefusedException> forbidden = new AtomicReference<>();
        StreamChannel channel = new StreamChannel(in, out);
        ShellUser client = new ShellUser(
                user,
                account,
                "The API token " + user + " from " + source,
                true,
                Role.parse(role),
                forbidden::set,
                commands.services());
        ClientConnection connection = new ClientConnection(
                channel, (hello, writer) -> new SingleCommandSession(factory, commands, client, hello, writer));
        int limit = client.role() == Role.ADMIN ? MAX_REMOTE : MAX_REMOTE - RESERVED_FOR_ADMINS;
        try {
            if (remote.incrementAndGet() > limit) {
                refuse(channel, limit);
            } else {
                connections.add(connection);
                connection.serve();
                // Keep the slot; otherwise a client could run any number of commands by disconnecting early. Admins are
                // exempt: their commands may stop the web server, and the server waits for this thread.
                if (client.role() != Role.ADMIN) {
                    connection.awaitCommand();
                }
            }
        } finally {
            connections.remove(connection);
            remote.decrementAndGet();
            channel.release();
        }
        return Optional.ofNullable(forbidden.get());
    }

    private static void refuse(ByteChannel client, int limit) {
        String message = limit + " shell sessions are already open.\nClose one and try again.\n";
        try (client) {
            ShellFrame.of(ShellFrame.ERROR, message).write(client);
            ShellFrame.exit(5).write(client);
        } catch (IOException e) {
            LOG.debug("A rejected shell client had already disconnected: {}", e.toString());
        }
    }

    /** Notifies all clients, and waits briefly for them to receive their remaining output. */
    private void stopClients() {
        List<ClientConnection> open = List.copyOf(connections);
        open.forEach(ClientConnection::stop);
        long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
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
