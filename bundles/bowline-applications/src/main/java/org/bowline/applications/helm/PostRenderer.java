package org.bowline.applications.helm;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Digest;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.yaml.YamlException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Helm plugin that passes the rendered manifests through {@link ImagePinner} and a check. Helm can only call a
 * program, so the plugin relays the text to the agent through two named pipes. That keeps the chart's Secrets off the
 * disk.
 *
 * <p>Serves one run of Helm, and owns a thread {@code bowline-helm-pin} until it is closed.
 */
final class PostRenderer implements Closeable {
    static final String NAME = "pin";

    /**
     * A request ends with a NUL, which YAML cannot contain. A response is a line with its length, the text, and an
     * empty line. The last {@code read} fails if the response is incomplete, so Helm never applies part of a chart.
     */
    private static final String SCRIPT = """
            set -e
            cd "${0%/*}"
            exec 3<response 4>request
            cat >&4
            printf '\\0' >&4
            read -r length <&3
            head -c "$length" <&3
            read -r end <&3
            """;

    private static final Logger LOG = LoggerFactory.getLogger(PostRenderer.class);
    private static final int BUFFER = 64 << 10; // bytes
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final int COPIES = 5; // of the text, while it is read, pinned and encoded

    /** Sees what Helm is about to apply, on the plugin's thread, and throws to prevent that. */
    interface Check {
        Check NONE = (manifests, budget) -> {};

        void run(String manifests, MemoryBudget budget) throws IOException;
    }

    private final Path directory;
    private final Check inspection;
    private final Map<String, Digest> digests;
    private final FileChannel requests;
    private final FileChannel responses;
    private final Thread thread = new NamedThreads("bowline-helm-pin").newThread(this::serve);
    private volatile @Nullable IOException failure;

    /** Installs the plugin in Helm's plugin directory, which only the agent's user may be able to enter. */
    PostRenderer(Path plugins, Map<String, Digest> digests, Check inspection) throws IOException {
        this.inspection = inspection;
        this.digests = digests;
        directory = Files.createDirectories(plugins.resolve(NAME));
        writePlugin(directory);
        // Opening a pipe for both reading and writing does not wait for the other end.
        requests = FileChannel.open(directory.resolve("request"), StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            responses =
                    FileChannel.open(directory.resolve("response"), StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (IOException e) {
            requests.close();
            throw e;
        }
        thread.start();
    }

    private static void writePlugin(Path directory) throws IOException {
        Path script = Files.writeString(directory.resolve("relay"), SCRIPT);
        Map<String, Object> command = Map.of("command", "sh", "args", List.of(script.toString()));
        Map<String, Object> plugin = Map.of(
                "apiVersion", "v1",
                "type", "postrenderer/v1",
                "name", NAME,
                "version", "1.0.0",
                "runtime", "subprocess",
                "runtimeConfig", Map.of("platformCommand", List.of(command)));
        Files.write(directory.resolve("plugin.yaml"), Json.bytes(plugin));
        Process mkfifo = new ProcessBuilder("mkfifo", "request", "response")
                .directory(directory.toFile())
                .start();
        if (mkfifo.onExit().join().exitValue() != 0) {
            throw new IOException("Cannot create named pipes in " + directory);
        }
    }

    /**
     * Throws if the manifests could not be pinned or were rejected. Helm then waits for a response, and must be killed.
     */
    void check() throws IOException {
        IOException cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    private void serve() {
        try {
            while (true) { // Helm may render the hooks separately
                respond();
            }
        } catch (ClosedChannelException e) {
            LOG.trace("Helm has exited, so the post-renderer stops");
        } catch (IOException e) {
            failure = e;
        } catch (YamlException e) {
            failure = new HelmException("The rendered chart cannot be read: " + e.getMessage());
        }
    }

    private void respond() throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The rendered chart")) {
            String manifests = ImagePinner.pin(readRequest(budget), digests);
            inspection.run(manifests, budget);
            byte[] pinned = manifests.getBytes(StandardCharsets.UTF_8);
            write((pinned.length + "\n").getBytes(StandardCharsets.UTF_8));
            write(pinned);
            write(new byte[] {'\n'});
        }
    }

    private String readRequest(MemoryBudget budget) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER];
        boolean complete = false;
        while (!complete) {
            int count = requests.read(ByteBuffer.wrap(buffer));
            complete = buffer[count - 1] == 0;
            if (text.size() + count > HelmProcess.MAX_OUTPUT) {
                throw HelmProcess.tooMuchOutput();
            }
            budget.charge((long) COPIES * count);
            text.write(buffer, 0, complete ? count - 1 : count);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private void write(byte[] bytes) throws IOException {
        int written = 0;
        while (written < bytes.length) {
            written += responses.write(ByteBuffer.wrap(bytes, written, Math.min(BUFFER, bytes.length - written)));
        }
    }

    /** Deletes the pipes before closing them, so that a relay that outlives Helm cannot block while opening one. */
    @Override
    public void close() throws IOException {
        try (requests;
                responses) {
            FileTree.delete(directory);
        } finally {
            NamedThreads.join(thread, STOP_TIMEOUT);
        }
    }
}
