import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Serves a page on port 8080 that lists this node and the others. Java runs this file directly from source. */
public final class Page {
    private static final String TEMPLATE = """
            <!doctype html>
            <title>%1$s</title>
            <h1>%1$s</h1>
            <p>A %2$s of the cluster %3$s. %4$s</p>
            <pre>%5$s</pre>
            """;

    private Page() {}

    public static void main(String[] args) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(System.getenv("ADDRESS"), 8080), 0);
        server.createContext("/", exchange -> answer(exchange, "text/html", page()));
        server.createContext("/health", exchange -> answer(exchange, "text/plain", "well\n"));
        server.start();
    }

    private static String page() throws IOException {
        String role = System.getenv("ROLE");
        return TEMPLATE.formatted(
                escaped(System.getenv("NODE")),
                role.replace('-', ' ') + " node",
                escaped(System.getenv("CLUSTER")),
                role.equals("worker") ? "This node runs the workload." : "This node manages the cluster.",
                escaped(Files.readString(Path.of("nodes.txt")).replace(',', '\n')));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    private static void answer(HttpExchange exchange, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
