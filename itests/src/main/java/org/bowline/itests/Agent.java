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
 * A packaged agent: the launcher process and the JVM that it supervises. Agents share one installation directory, but
 * each has its own base directory. Do not start or stop an agent from several threads at once.
 */
public final class Agent implements AutoCloseable {
    private static final Duration READY = Duration.ofMinutes(10); // an agent that exits is reported immediately
    private static final Duration STOP = Duration.ofMinutes(3);
    private static final int ABORTED = 128 + 6; // the exit code after SIGABRT

    private static final String JVM_OPTIONS = "BOWLINE_JVM_OPTS";

    /** REST paths of modules that may still be restarting after an update when the agent reports that it is ready. */
    private static final List<String> MODULE_PATHS = List.of("/cluster", "/config", "/updates", "/uploads");

    private final Path home;
    private final Path base;
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private volatile AgentFiles files;
    private volatile Rest rest;
    private List<String> inside = List.of();
    private List<String> modulePaths = MODULE_PATHS;
    private @Nullable Process launcher;

    /**
     * @param home the installation directory
     * @param base the agent's base directory; created if missing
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

    /** The URL of the Local UI and the REST API. */
    public String url() {
        return "https://" + files.ip() + ":" + files.ui();
    }

    /** An API token with the admin role. */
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

    /** A REST client that uses the API token. */
    public Rest rest() {
        return rest;
    }

    /** Makes {@link #url} and {@link #rest} use the host's new address. The agent must listen on all addresses. */
    public void movedTo(String ip) {
        files = new AgentFiles(name(), ip, files.ui(), files.tls(), files.adminHash(), token(), files.more());
        rest = new Rest(url(), token());
    }

    /** The process ID of the JVM, not of the launcher. */
    public long pid() throws IOException {
        return jvm().orElseThrow(() -> new IOException(name() + " has no running JVM"))
                .pid();
    }

    /** Whether the launcher is running. It may have restarted the JVM after an update hung. */
    public boolean alive() {
        return launcher != null && launcher.isAlive();
    }

    /** Sets an environment variable, effective from the next start. */
    public Agent with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /**
     * Adds a JVM option, effective from the next start. The option must not contain spaces. It overrides options from
     * the environment.
     */
    public Agent withJvmOption(String option) {
        jvmOptions.add(option);
        return this;
    }

    /** Sets a timer, effective from the next start; {@code docs/testing.md} lists the names. */
    public Agent withTimer(String name, Duration length) {
        return withJvmOption("-Dbowline.timer." + name + "=" + length.toSeconds());
    }

    /** Restores the production value of a timer that tests usually shorten, effective from the next start. */
    public Agent withShippedTimer(String name) {
        return withJvmOption("-Dbowline.timer." + name + "=");
    }

    /** Sets a wrapper command for future starts, such as one that enters a namespace. */
    public Agent inside(String... command) {
        inside = List.of(command);
        return this;
    }

    /** Skips this path in the readiness check. Use it if the agent lacks the module that serves the path. */
    public Agent without(String path) {
        modulePaths = modulePaths.stream().filter(other -> !other.equals(path)).toList();
        return this;
    }

    /** Starts the process without waiting for it to become ready. */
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

    /** Waits until {@code /hosts} reports ready and every module responds. */
    public Agent awaitReady() throws IOException {
        String[] obstacle = {""};
        try {
            Site.await(name() + " ready; its log is in " + base.resolve("log"), READY, () -> {
                if (!alive()) {
                    throw new IOException(name() + " exited unexpectedly; see " + base.resolve("log"));
                }
                obstacle[0] = notReadyReason();
                return obstacle[0].isEmpty();
            });
        } catch (IOException e) {
            e.addSuppressed(new IOException("last check: " + obstacle[0]));
            throw e;
        }
        return this;
    }

    /** Returns why the agent is not ready, or an empty string if it is. */
    private String notReadyReason() {
        try {
            Rest.Response hosts = rest.send("GET", "/hosts", BodyPublishers.noBody());
            if (hosts.status() != 200 || !hosts.body().path("ready").asBoolean()) {
                return "/hosts returned " + hosts.status() + " " + hosts.body();
            }
            for (String path : modulePaths) {
                Rest.Response response = rest.send("GET", path, BodyPublishers.noBody());
                if (response.status() >= 500) {
                    return path + " returned " + response.body();
                }
            }
            return "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Kills the launcher and the JVM with SIGKILL, to simulate a power cut. */
    public void kill() throws IOException {
        Optional<ProcessHandle> jvm = jvm();
        end(running().destroyForcibly()); // kill the launcher first, or it could start another JVM
        jvm.ifPresent(ProcessHandle::destroyForcibly);
        awaitEnd(jvm);
    }

    /** Like {@link #kill}, but also safe while the launcher is restarting the JVM. */
    public void cutPower() throws IOException {
        close();
        ExternalProgram.run(
                "flock", "--timeout", "180", base.resolve("run/agent.lock").toString(), "true");
    }

    /** Sends SIGTERM to the launcher, and waits until both processes have exited. */
    public void stop() throws IOException {
        Optional<ProcessHandle> jvm = jvm();
        Process ending = running();
        ending.destroy();
        end(ending);
        awaitEnd(jvm);
        if (!ending.isAlive() && ending.exitValue() == ABORTED) {
            throw new IOException("the JVM of " + name() + " crashed; see its hs_err_pid file");
        }
    }

    /** The CPU time that the JVM has used, in seconds. */
    public double cpuSeconds() {
        Optional<Duration> used = jvm().flatMap(each -> each.info().totalCpuDuration());
        return used.map(Duration::toMillis).orElse(0L) / 1000.0;
    }

    /**
     * Returns the JVM named in the PID file, provided that it is a child of this launcher. The file may be left over
     * from an earlier start.
     */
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
                throw new IOException(name() + " did not exit within " + STOP);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
        }
    }

    private void awaitEnd(Optional<ProcessHandle> jvm) throws IOException {
        if (jvm.isPresent()) {
            Site.await(name() + "'s JVM has exited", STOP, () -> !jvm.get().isAlive());
        }
    }

    private Process running() {
        if (launcher == null) {
            throw new IllegalStateException(name() + " was never started");
        }
        return launcher;
    }

    /** Kills the launcher and the JVM if they are still running. */
    @Override
    public void close() {
        if (alive()) {
            List<ProcessHandle> all = running().descendants().toList();
            running().destroyForcibly();
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
