package org.bowline.itests.benchmark;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.itests.Agent;
import org.bowline.itests.netns.VirtualNetwork;

/** An agent and its link. Uploads and downloads start inside its namespace, so they do not use the link. */
record Node(Agent agent, VirtualNetwork.Host link) {
    /** Starts a program in its namespace. */
    Process start(List<String> program) throws IOException {
        List<String> command = new ArrayList<>(List.of(link.command()));
        command.addAll(program);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Starts an upload; the process prints the answer. */
    Process upload(Payload payload) throws IOException {
        String name = "payload-" + hex(payload).substring(0, 8);
        return curl("/uploads/" + name, "-H", "Expect:", "-T", payload.file().toString());
    }

    /** Downloads the content, and fails if it has other bytes. */
    void check(Payload payload) throws IOException {
        Process download = curl("/content/" + payload.digest() + "/data");
        payload.check(agent.name(), download.getInputStream());
    }

    private Process curl(String path, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of("curl", "-sSk", "--fail-with-body", "--noproxy", "*"));
        command.addAll(List.of("-H", "Authorization: Bearer " + agent.token(), agent.url() + "/api/v1" + path));
        command.addAll(List.of(more));
        return start(command);
    }

    /** Whether the content is whole and on the disk. This costs the agent nothing. */
    boolean holds(Payload payload) {
        return Files.exists(store().resolve("refs").resolve(hex(payload)));
    }

    /** Bytes of all files in its store. */
    long stored() {
        return bytesBelow(store().toFile());
    }

    /** Uses {@link File}, which takes a file that was just deleted for an empty one. */
    private static long bytesBelow(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : List.of(children).stream().mapToLong(Node::bytesBelow).sum();
    }

    private Path store() {
        return agent.base().resolve("data/store");
    }

    private static String hex(Payload payload) {
        return payload.digest().substring("sha256:".length());
    }
}
