package org.bowline.update;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/** A fake installer that reads and writes the installer's files but installs nothing. */
final class FakeInstaller implements Runnable, AutoCloseable {
    private final Path folder;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(work -> {
        Thread started = new Thread(work, "bowline-fake-installer");
        started.setDaemon(true);
        return started;
    });
    private final List<Properties> orders = new CopyOnWriteArrayList<>();
    private volatile Function<List<String>, String> gate = installed -> "";
    private volatile CountDownLatch back = new CountDownLatch(0);
    private volatile boolean asleep;
    private volatile boolean watches;
    private volatile String phase = "idle";
    private volatile String order = "";
    private volatile String home = "own";
    private volatile String features;
    private volatile String kept;
    private volatile String before; // the features to restore after a failure
    private volatile String repositories = ""; // the repositories of the committed features

    FakeInstaller(Path folder, String product) {
        this.folder = folder;
        this.features = product;
        this.kept = product;
        this.before = product;
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        state("");
    }

    /** Fails every installation with the given reason, or none if the reason is empty. */
    void gate(String reason) {
        gate = installed -> reason;
    }

    /** Fails only the installations that include the feature, given as {@code name/version}. */
    void gate(String feature, String reason) {
        gate = installed -> installed.contains(feature) ? reason : "";
    }

    /** Suspends or resumes the installer. */
    void sleep(boolean now) {
        asleep = now;
        run();
    }

    /** Keeps installations in the monitoring period, during which they can still be rolled back. */
    void watch(boolean now) {
        watches = now;
        run();
    }

    List<Properties> orders() {
        return new ArrayList<>(orders);
    }

    String features() {
        return features;
    }

    String phase() {
        return phase;
    }

    /** Delays the completion of rollbacks until the latch is released. */
    void returnsAfter(CountDownLatch latch) {
        back = latch;
    }

    /** Simulates a module failure during the monitoring period. */
    void fail(String reason) {
        thread.execute(() -> rollBack(reason));
    }

    /** Simulates the restart after a hang, which clears Karaf's cache. The committed features are not restored yet. */
    void restartClean(String reason, String installed) {
        thread.execute(() -> {
            phase = "returned";
            features = installed;
            kept = before;
            state(reason);
        });
    }

    /** Restores the committed features. */
    void finishRollback(String reason) {
        thread.execute(() -> {
            features = kept;
            state(reason);
        });
    }

    /** Simulates the loss of the installer's directory while the agent was down. */
    void forget(String installed) {
        CompletableFuture.runAsync(() -> lose(installed), thread).join();
    }

    private void lose(String installed) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        order = "";
        phase = "idle";
        features = installed;
        kept = installed;
        before = installed;
        repositories = "";
        state("");
    }

    /** Simulates a manual in-place upgrade, after which the installer knows only the ID of the pending request. */
    void upgrade(String installed) {
        thread.execute(() -> {
            order = read("order.properties").getProperty("id");
            phase = "idle";
            features = installed;
            kept = installed;
            before = installed;
            asleep = false;
            state("");
        });
    }

    /** Signals that a file has changed. */
    @Override
    public void run() {
        thread.execute(this::poll);
    }

    private void poll() {
        if (asleep) {
            return;
        }
        Properties next = read("order.properties");
        String id = next.getProperty("id", "");
        if (!id.isEmpty() && !id.equals(order)) {
            install(id, next);
        }
        Properties verdict = read("verdict.properties");
        if (phase.equals("installed") && verdict.getProperty("order", "").equals(order)) {
            if (Boolean.parseBoolean(verdict.getProperty("keep"))) {
                keep(next);
            } else if (home.equals("own")) { // the launcher rolls back other installations
                rollBack(verdict.getProperty("reason"));
            }
        }
    }

    private void keep(Properties last) {
        if (!watches) {
            commit(last);
            phase = "watched";
            state("");
        }
    }

    private void commit(Properties last) {
        kept = features;
        repositories = last.getProperty("repositories");
    }

    private void install(String id, Properties next) {
        if (phase.equals("installed")) { // a new request commits the previous one
            commit(orders.get(orders.size() - 1));
        }
        orders.add(next);
        order = id;
        before = kept;
        phase = "installing";
        state("");
        if (next.getProperty("home", home).equals(home)) {
            finish(next);
        }
    }

    /** Simulates the launcher starting the agent from the requested installation directory. */
    void arrive() {
        thread.execute(() -> {
            Properties next = read("order.properties");
            home = next.getProperty("home");
            finish(next);
        });
    }

    /** Simulates the launcher rolling back the trial. */
    void comeBack(String reason) {
        thread.execute(() -> {
            phase = "returned";
            state(reason);
        });
    }

    private void finish(Properties next) {
        features = next.getProperty("features");
        String reason = gate.apply(List.of(features.split(" ")));
        if (reason.isEmpty()) {
            phase = "installed";
            state("");
        } else {
            rollBack(reason);
        }
    }

    private void rollBack(String reason) {
        phase = "returning";
        state(reason);
        try {
            back.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the test has ended
            return;
        }
        features = before;
        kept = before;
        phase = "returned";
        state(reason);
    }

    private Properties read(String name) {
        Properties file = new Properties();
        Path path = folder.resolve(name);
        if (Files.exists(path)) {
            try (Reader in = Files.newBufferedReader(path, StandardCharsets.UTF_8)) {
                file.load(in);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return file;
    }

    private void state(String reason) {
        Properties file = new Properties();
        file.setProperty("order", order);
        file.setProperty("phase", phase);
        file.setProperty("reason", reason);
        file.setProperty("since", Instant.now().toString());
        file.setProperty("features", features);
        file.setProperty("kept", kept);
        file.setProperty("kept.repositories", repositories);
        Path tmp = folder.resolve("state.tmp");
        try {
            try (Writer out = Files.newBufferedWriter(tmp, StandardCharsets.UTF_8)) {
                file.store(out, null);
            }
            Files.move(
                    tmp,
                    folder.resolve("state.properties"),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        await().until(thread::isTerminated); // the directory is deleted next
    }
}
