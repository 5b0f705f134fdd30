package org.bowline.testkit.safety;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Chooses the hosts and snapshots of one action, and records them in the history. */
public record Choices(RandomGenerator random, DataHistory history) {
    /** @throws IOException if there is no candidate, so that the action counts as refused */
    public <T> T pick(List<T> candidates, Function<T, String> name) throws IOException {
        if (candidates.isEmpty()) {
            throw new IOException("No host or snapshot is suitable");
        }
        T chosen = candidates.get(random.nextInt(candidates.size()));
        history.log("  chose " + name.apply(chosen));
        return chosen;
    }

    /** Avoids the last candidate if there are others, because little has changed since the newest snapshot. */
    public <T> T pickEarlier(List<T> oldestFirst) throws IOException {
        return pick(
                oldestFirst.size() > 1 ? oldestFirst.subList(0, oldestFirst.size() - 1) : oldestFirst, String::valueOf);
    }

    public String pick(List<String> names) throws IOException {
        return pick(names, name -> name);
    }
}
