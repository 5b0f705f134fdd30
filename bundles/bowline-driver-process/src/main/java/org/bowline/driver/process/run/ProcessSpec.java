package org.bowline.driver.process.run;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/**
 * What is to run on this host.
 *
 * @param title for people
 * @param content the provider that it comes from
 * @param folder where it runs, and where its data is
 * @param texts files to be written there, by their names; they are kept up to date while it runs
 * @param snapshot what runs before a process of another content is ended for this one
 * @param prepare what has to succeed before each start
 * @param start the process
 * @param health what tells whether the process does its work
 * @param stop how it ends
 * @param facts what it publishes once it runs
 * @param secret what must not be shown from its log
 */
public record ProcessSpec(
        String title,
        Digest content,
        Path folder,
        Map<String, String> texts,
        Optional<PreparedCommand> snapshot,
        Optional<PreparedCommand> prepare,
        PreparedCommand start,
        Optional<HealthProbe> health,
        Stop stop,
        Map<String, String> facts,
        String secret) {
    public ProcessSpec {
        texts = Map.copyOf(texts);
        facts = Map.copyOf(facts);
    }

    /**
     * How a process is asked whether it does its work.
     *
     * @param every pause between two times
     * @param patience for how long it may say no, before the process is started again; zero: for ever
     */
    public record HealthProbe(PreparedCommand command, Duration every, Duration patience) {}

    /**
     * How a process is ended.
     *
     * @param signal its name, such as {@code TERM}
     * @param within how long it may take before it is killed, at most {@link #LONGEST}
     * @param childrenStay whether what it started is left running, as the containers of an engine are
     */
    public record Stop(String signal, Duration within, boolean childrenStay) {
        /** An agent that is stopped waits for it, and systemd waits 90 s for the agent. */
        public static final Duration LONGEST = Duration.ofMinutes(1);
    }

    /** Two specs with the same mark are fulfilled by the same process. */
    String mark() {
        String all = content.hex() + "\n" + folder + "\n" + start.words() + "\n" + new TreeMap<>(start.environment());
        return Sha256.hex(all.getBytes(StandardCharsets.UTF_8));
    }

    /** Without what may hold secrets. */
    @Override
    public String toString() {
        return title + " in " + folder;
    }
}
