package org.bowline.local.ui;

import jakarta.servlet.http.HttpServlet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A fake agent on a loopback port. It serves the real {@link UiServlet} and a REST API with canned responses. Run
 * {@link #main} to view the Local UI in a browser, and request {@code /fake/<state>} to switch states.
 */
final class FakeAgent implements AutoCloseable {
    /** The size of a real agent's HTTP thread pool. */
    static final int THREADS = 24;

    /** The documentation that ships with the Local UI module. */
    private static final UiModule OWN = new UiModule("org.bowline.local.ui", documents());

    private final Server server = new Server(new QueuedThreadPool(THREADS));
    private final ServerConnector connector = new ServerConnector(server);

    final FakeState state = new FakeState();
    final UiModules modules = new UiModules();

    FakeAgent(int port) throws Exception {
        modules.watch(() -> modules.topics()
                .forEach(topic -> state.put(topic.name(), new ObjectMapper().<JsonNode>valueToTree(topic.value()))));
        modules.put(0, OWN);
        connector.setHost("127.0.0.1");
        connector.setPort(port);
        connector.setAcceptedSendBufferSize(16 << 10); // the default loopback buffer would hold a whole file
        server.addConnector(connector);
        ServletContextHandler context = new ServletContextHandler("/");
        Map<String, HttpServlet> servlets = Map.of(
                "/*", new UiServlet(modules),
                "/api/v1/*", new FakeApi(state),
                "/api/v1/events", new FakeEvents(state),
                "/fake/*", new FakeControl(state));
        servlets.forEach((path, servlet) -> context.addServlet(holder(servlet), path));
        server.setHandler(context);
        server.start();
    }

    private static Map<String, byte[]> documents() {
        Map<String, byte[]> documents = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("target/classes/bowline-ui/docs"))) {
            for (Path file : files) {
                documents.put("docs/" + file.getFileName(), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return documents;
    }

    /** Installs or replaces a module with these files in its {@code bowline-ui} directory. */
    UiModule.View install(String name, Map<String, String> files) {
        Map<String, byte[]> content = new TreeMap<>();
        files.forEach((path, text) -> content.put(path, text.getBytes(StandardCharsets.UTF_8)));
        UiModule module = new UiModule(name, content);
        modules.put(name.hashCode(), module);
        return module.view();
    }

    void uninstall(String name) {
        modules.remove(name.hashCode());
    }

    private static ServletHolder holder(HttpServlet servlet) {
        ServletHolder holder = new ServletHolder(servlet);
        holder.setAsyncSupported(true);
        return holder;
    }

    String url() {
        return "http://127.0.0.1:" + connector.getLocalPort();
    }

    @Override
    public void close() throws Exception {
        state.end();
        server.stop();
    }

    public static void main(String[] args) throws Exception {
        FakeAgent agent = new FakeAgent(args.length > 0 ? Integer.parseInt(args[0]) : 5080);
        System.out.println("Local UI at " + agent.url());
        agent.server.join();
    }
}
