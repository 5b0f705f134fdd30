package org.bowline.base.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Tells an agent that is being stopped from one that restarts as another release: only the first ends its programs. */
public final class AgentRestart {
    private AgentRestart() {}

    /**
     * Whether the launcher starts another home as soon as the agent has ended, on trial or back from one.
     *
     * @param data the agent's folder
     */
    public static boolean isPending(Path data) {
        return Stream.of("next", "unwell").anyMatch(file -> Files.exists(data.resolve("releases/" + file)));
    }
}
