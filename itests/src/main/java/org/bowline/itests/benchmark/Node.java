package org.bowline.itests.benchmark;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.netns.VirtualNetwork;

/** An agent and its network link. Uploads and downloads run inside the agent's namespace, so they bypass the link. */
record Node(Agent agent, VirtualNetwork.Host link) {
    /** Starts a program in the agent's namespace. */
    Process start(List<String> program) throws IOException {
        List<String> command = new ArrayList<>(List.of(link.command()));
        command.addAll(program);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Starts an upload; the process prints the response. */
    Process upload(Payload payload) throws IOException {
        String name = "payload-" + hex(payload).substring(0, 8);
        return curl(List.of(
                url("/uploads/" + name), "-H", "Expect:", "-T", payload.file().toString()));
    }

    /** Starts a folder upload. The response is written to a file because it is too long for a pipe. */
    Process upload(SmallFiles files) throws IOException {
        String archive = files.archive().file().toString();
        return curl(List.of(url("/uploads?unpack=true"), "-H", "Expect:", "-T", archive, "-o", archive + ".json"));
    }

    /** Downloads the files into a new directory over one connection. */
    void download(List<Payload> files, Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--create-dirs", "--output-dir", folder.toString()));
        for (Payload file : files) {
            arguments.addAll(
                    List.of(url(data(file)), "-o", String.valueOf(file.file().getFileName())));
        }
        if (curl(arguments).onExit().join().exitValue() != 0) {
            throw new IOException("the download from " + agent.name() + " failed");
        }
    }

    /** Downloads the content, and fails if it differs from the original. */
    void check(Payload payload) throws IOException {
        Process download = curl(List.of(url(data(payload))));
        payload.check(agent.name(), download.getInputStream());
    }

    /** Starts GET requests over one connection, and discards the responses. */
    Process request(String... paths) throws IOException {
        return curl(Stream.of(paths)
                .flatMap(path -> Stream.of(url(path), "-o", "/dev/null"))
                .toList());
    }

    private static String data(Payload payload) {
        return "/content/" + payload.digest() + "/data";
    }

    private String url(String path) {
        return agent.url() + "/api/v1" + path;
    }

    private Process curl(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("curl", "-sSk", "--fail-with-body", "--noproxy", "*"));
        command.addAll(List.of("-H", "Authorization: Bearer " + agent.token()));
        command.addAll(arguments);
        return start(command);
    }

    /** Whether the content is complete on disk. The check puts no load on the agent. */
    boolean holds(Payload payload) {
        return Files.exists(store().resolve("refs").resolve(hex(payload)));
    }

    /** The total size of the agent's store in bytes. */
    long stored() {
        return bytesBelow(store().toFile());
    }

    /** Uses {@link File}, which reports a concurrently deleted file as empty. */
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
