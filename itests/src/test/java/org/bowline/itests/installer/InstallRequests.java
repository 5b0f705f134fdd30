package org.bowline.itests.installer;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Writes install requests to the installer's directory and reads the results, as bowline-update does. */
final class InstallRequests {
    private static final long LIMIT_SECONDS = 150;

    private final Path update;
    private int count;

    /** @param data the agent's data directory */
    InstallRequests(Path data) {
        this.update = data.resolve("update");
    }

    Path repository() {
        return update.resolve("repository");
    }

    /** Creates a request to install the features, with short timeouts. */
    static Properties of(Map<String, String> features, StagedModule... modules) {
        Properties order = new Properties();
        order.setProperty("features", words(features));
        Map<String, String> bundles = new TreeMap<>();
        StringBuilder repositories = new StringBuilder();
        for (StagedModule module : modules) {
            bundles.put(module.symbolicName(), module.version());
            repositories.append(module.repository()).append(' ');
        }
        order.setProperty("bundles", words(bundles));
        order.setProperty("repositories", repositories.toString().strip());
        order.setProperty("install.seconds", "90"); // allows for a busy machine
        order.setProperty("steady.seconds", "1");
        order.setProperty("verdict.seconds", "60");
        order.setProperty("watch.seconds", "1");
        return order;
    }

    private static String words(Map<String, String> parts) {
        return parts.entrySet().stream()
                .map(part -> part.getKey() + "/" + part.getValue())
                .collect(Collectors.joining(" "));
    }

    /** Writes the request with a new ID, and returns the ID. */
    String give(Properties order) throws IOException {
        String id = "order-" + System.nanoTime() + "-" + ++count;
        order.setProperty("id", id);
        write("order.properties", order);
        return id;
    }

    void decide(String id, boolean keep, String reason) throws IOException {
        Properties verdict = new Properties();
        verdict.setProperty("order", id);
        verdict.setProperty("keep", Boolean.toString(keep));
        verdict.setProperty("reason", reason);
        write("verdict.properties", verdict);
    }

    /** Waits until the request has reached one of the phases, and returns the installer's state. */
    Properties await(String id, String... phases) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (true) {
            Properties state = state();
            if (id.equals(state.getProperty("order")) && List.of(phases).contains(state.getProperty("phase"))) {
                return state;
            }
            if (System.nanoTime() > deadline) {
                throw new IOException(id + " is not " + String.join(" or ", phases) + ": " + state);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** The installer's state; empty if there is none yet. */
    Properties state() throws IOException {
        Properties state = new Properties();
        try (Reader in = Files.newBufferedReader(update.resolve("state.properties"), StandardCharsets.UTF_8)) {
            state.load(in);
        } catch (NoSuchFileException e) {
            return state;
        }
        return state;
    }

    private void write(String name, Properties content) throws IOException {
        Path written = update.resolve(name + ".new");
        try (Writer out = Files.newBufferedWriter(written, StandardCharsets.UTF_8)) {
            content.store(out, null);
        }
        Files.move(written, update.resolve(name), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
