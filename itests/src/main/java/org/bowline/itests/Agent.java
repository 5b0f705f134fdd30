package org.bowline.itests;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One packed agent: the process of the product's launcher, and the JVM that it supervises. Several agents share one
 * home, each with a base folder of its own. One thread at a time starts and stops it.
 */
public final class Agent implements AutoCloseable {
    private static final Duration READY = Duration.ofMinutes(10); // an agent that ends is reported at once
    private static final Duration STOP = Duration.ofMinutes(3);

    private static final String JVM_OPTIONS = "BOWLINE_JVM_OPTS";

    /** REST paths of modules that may start a moment after the agent reports that it is ready. */
    private static final List<String> MODULE_PATHS = List.of("/cluster", "/config", "/updates");

    private final Path home;
    private final Path base;
    private final AgentFiles files;
    private final Rest rest;
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private List<String> inside = List.of();
    private List<String> modulePaths = MODULE_PATHS;
    private @Nullable Process launcher;

    /**
     * @param home the unpacked product
     * @param base the agent's own folder, made if need be
     */
    public Agent(Path home, Path base, AgentFiles files) throws IOException {
        this.home = home;
        this.base = base;
        this.files = files;
        this.rest = new Rest(url(), files.token());
        files.write(base);
    }

    public String name() {
        return files.name();
    }

    /** Of Local UI and REST. */
    public String url() {
        return "https://" + files.ip() + ":" + files.ui();
    }

    /** An API token with the role admin. */
    public String token() {
        return files.token();
    }

    public AgentFiles files() {
        return files;
    }

    public Path base() {
        return base;
    }

    public Path home() {
        return home;
    }

    /** REST with the API token. */
    public Rest rest() {
        return rest;
    }

    /** Process id of the JVM, not of the launcher. */
    public long pid() throws IOException {
        return jvm().orElseThrow(() -> new IOException(name() + " has no JVM now"))
                .pid();
    }

    /** Whether the launcher runs. It may have started another JVM since, after an update that hung. */
    public boolean alive() {
        return launcher != null && launcher.isAlive();
    }

    /** Sets a variable of the process's environment from its next start on. */
    public Agent with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Adds an option without spaces to the JVM from its next start on. It overrides those of the environment. */
    public Agent withJvmOption(String option) {
        jvmOptions.add(option);
        return this;
    }

    /** Sets a timer from the next start on; {@code docs/testing.md} lists the names. */
    public Agent withTimer(String name, Duration length) {
        return withJvmOption("-Dbowline.timer." + name + "=" + length.toSeconds());
    }

    /** Lets a timer that tests usually shorten run in real time from the next start on. */
    public Agent withShippedTimer(String name) {
        return withJvmOption("-Dbowline.timer." + name + "=");
    }

    /** Starts the process through another command from now on, such as one that enters a namespace. */
    public Agent inside(String... command) {
        inside = List.of(command);
        return this;
    }

    /** Does not wait for the module that answers this path, since the product does not contain it. */
    public Agent without(String path) {
        modulePaths = modulePaths.stream().filter(other -> !other.equals(path)).toList();
        return this;
    }

    /** Starts the process; does not wait. */
    public Agent start() throws IOException {
        Files.createDirectories(base.resolve("log"));
        List<String> command = new ArrayList<>(inside);
        command.addAll(List.of(home.resolve("bin/bowline-agent").toString(), "--base", base.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        builder.environment().merge(JVM_OPTIONS, String.join(" ", jvmOptions), (first, own) -> first + " " + own);
        Path console = base.resolve("log/console.log");
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()));
        launcher = builder.start();
        return this;
    }

    /** Waits until {@code /hosts} answers with ready true, and every module answers. */
    public Agent awaitReady() throws IOException {
        String[] obstacle = {""};
        try {
            Site.await(name() + " ready; its log is in " + base.resolve("log"), READY, () -> {
                if (!alive()) {
                    throw new IOException(name() + " ended by itself; see " + base.resolve("log"));
                }
                obstacle[0] = whyNotReady();
                return obstacle[0].isEmpty();
            });
        } catch (IOException e) {
            e.addSuppressed(new IOException("last check: " + obstacle[0]));
            throw e;
        }
        return this;
    }

    /** Returns no text if the agent is ready. */
    private String whyNotReady() {
        try {
            Rest.Answer hosts = rest.send("GET", "/hosts", BodyPublishers.noBody());
            if (hosts.status() != 200 || !hosts.body().path("ready").asBoolean()) {
                return "/hosts returned " + hosts.status() + " " + hosts.body();
            }
            for (String path : modulePaths) {
                Rest.Answer answer = rest.send("GET", path, BodyPublishers.noBody());
                if (answer.status() >= 500) {
                    return path + " returned " + answer.body();
                }
            }
            return "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Ends launcher and JVM at once, as a power cut would (SIGKILL). */
    public void kill() throws IOException {
        Optional<ProcessHandle> jvm = jvm();
        end(running().destroyForcibly()); // first, or it could start another JVM
        jvm.ifPresent(ProcessHandle::destroyForcibly);
        awaitEnd(jvm);
    }

    /** As {@link #kill}, and also safe while the launcher is between two JVMs. */
    public void cutPower() throws IOException {
        close();
        ExternalProgram.run(
                "flock", "--timeout", "180", base.resolve("run/agent.lock").toString(), "true");
    }

    /** Sends SIGTERM to the launcher, and waits until both processes have ended. */
    public void stop() throws IOException {
        Optional<ProcessHandle> jvm = jvm();
        Process ending = running();
        ending.destroy();
        end(ending);
        awaitEnd(jvm);
    }

    /** CPU seconds that the JVM has used. */
    public double cpuSeconds() {
        Optional<Duration> used = jvm().flatMap(each -> each.info().totalCpuDuration());
        return used.map(Duration::toMillis).orElse(0L) / 1000.0;
    }

    /** The JVM that the pid file names, if it is a child of this launcher. The file may be of an earlier start. */
    private Optional<ProcessHandle> jvm() {
        Path file = base.resolve("run/agent.pid");
        try {
            long pid = Long.parseLong(Files.readString(file).strip());
            return running().children().filter(each -> each.pid() == pid).findAny();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty(); // not written yet, or being written
        }
    }

    private void end(Process ending) throws IOException {
        try {
            if (!ending.waitFor(STOP.toSeconds(), TimeUnit.SECONDS)) {
                close();
                throw new IOException(name() + " did not end in " + STOP);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
        }
    }

    private void awaitEnd(Optional<ProcessHandle> jvm) throws IOException {
        if (jvm.isPresent()) {
            Site.await(name() + "'s JVM ended", STOP, () -> !jvm.get().isAlive());
        }
    }

    private Process running() {
        if (launcher == null) {
            throw new IllegalStateException(name() + " was never started");
        }
        return launcher;
    }

    /** Ends launcher and JVM if they still run, at once. */
    @Override
    public void close() {
        if (alive()) {
            List<ProcessHandle> all = running().descendants().toList();
            running().destroyForcibly();
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
