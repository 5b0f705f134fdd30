package org.bowline.networkpolicy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.process.SystemProgram;
import org.bowline.base.thread.Backoff;

/** Passes rulesets to {@code cni-plugin.sh}, which describes the files. Calls block on nft. Not thread-safe. */
final class CniPlugin {
    static final Path STATE = Path.of("/run/bowline-network-policy");

    /** The text of the script. */
    static final String SCRIPT = load();

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final Path script;
    private final Path state;
    private final Backoff checks = new Backoff(System::nanoTime, CHECK_INTERVAL, CHECK_INTERVAL);
    private String applied = "";

    /**
     * @param script where the driver has installed the script
     * @param state the script's directory, which is {@link #STATE} except in tests
     */
    CniPlugin(Path script, Path state) {
        this.script = script;
        this.state = state;
    }

    private static String load() {
        try (InputStream in = Objects.requireNonNull(CniPlugin.class.getResourceAsStream("cni-plugin.sh"))) {
            return new String(in.readNBytes(64 << 10), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes new pods wait for a ruleset that lists them, for the next 30 seconds. */
    void confirmCurrent() throws IOException {
        String pid = Long.toString(ProcessHandle.current().pid());
        Path file = state.resolve("agent.pid");
        if (Files.notExists(file) || !Files.readString(file).equals(pid)) {
            AtomicFiles.replace(file, pid.getBytes(StandardCharsets.US_ASCII));
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
    }

    /** Returns whether the ruleset in force has policies, and knows the pods. It may be that of an earlier agent. */
    boolean hasPodRules() throws IOException {
        String current = hasRuleset() ? Files.readString(state.resolve("ruleset")) : "";
        return current.startsWith("# pod ") && !current.endsWith(Ruleset.CLEAR);
    }

    /** Returns whether a ruleset has arrived since the host started or became a node. */
    private boolean hasRuleset() {
        return Files.exists(state.resolve("ruleset"));
    }

    /** Applies a ruleset atomically, unless it is already in force. */
    void apply(String ruleset) throws IOException {
        if (!ruleset.equals(applied) || !hasRuleset()) {
            applied = "";
            if (Files.notExists(state)) {
                run("prepare"); // fails if the driver has removed the script in the meantime
            }
            AtomicFiles.replace(state.resolve("ruleset"), ruleset.getBytes(StandardCharsets.UTF_8));
            try {
                run("apply");
            } finally {
                if (Files.notExists(script)) { // a removal was killed, and a later cluster must find no rules
                    Files.deleteIfExists(state.resolve("ruleset"));
                }
            }
            applied = ruleset;
        }
    }

    /** Restores the last ruleset if a firewall has removed it. That may be the one of an earlier agent. */
    void repair() throws IOException {
        if (checks.isDue() && hasRuleset() && !applied.endsWith(Ruleset.CLEAR)) {
            checks.pauseFor(CHECK_INTERVAL);
            run("repair");
        }
    }

    private void run(String action) throws IOException {
        SystemProgram.run("nft", List.of(script.toString(), action), code -> false);
    }
}
