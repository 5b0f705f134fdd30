package org.bowline.base.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Tells an agent that is being stopped from one that restarts: only the first ends its programs. */
public final class AgentRestart {
    private AgentRestart() {}

    /**
     * Whether the launcher starts the agent again as soon as it has ended: on trial, back from one, or on request.
     *
     * @param data the agent's folder
     */
    public static boolean isPending(Path data) {
        return Stream.of("next", "unwell", "restart").anyMatch(file -> Files.exists(data.resolve("releases/" + file)));
    }
}
