package org.bowline.itests.netns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.base.file.AtomicFiles;
import org.bowline.itests.Agent;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;

/**
 * Three packaged agents on an isolated network, each with its own network namespace and podman storage. Requires root,
 * podman and busybox.
 */
public final class ContainerSite implements AutoCloseable {
    private final VirtualNetwork network = new VirtualNetwork();
    private final Path folder = Files.createTempDirectory("bowline"); // podman rejects long paths
    private final Map<Agent, List<String>> entering = new LinkedHashMap<>();
    private final Site site;

    /** Starts alpha, beta and gamma, and waits until they are ready. */
    public ContainerSite(String name, String passwordHash) throws IOException {
        site = TestAgents.site(name);
        for (String host : List.of("alpha", "beta", "gamma")) {
            start(host, network.host(11 + entering.size()), passwordHash);
        }
        for (Agent agent : site.agents()) {
            agent.awaitReady();
        }
    }

    private void start(String name, VirtualNetwork.Host host, String passwordHash) throws IOException {
        Path own = Files.createDirectory(folder.resolve(name));
        String engine = "tmp_dir = '%s/tmp'\nlock_type = 'file'\n".formatted(own);
        Files.writeString(own.resolve("containers.conf"), Files.readString(Path.of("containers.conf")) + engine);
        Files.writeString(
                own.resolve("storage.conf"),
                "[storage]\ndriver = 'vfs'\ngraphroot = '%1$s/root'\nrunroot = '%1$s/run'\n".formatted(own));
        List<String> enter = List.of(
                "nsenter", // podman needs the machine's cgroups, which "ip netns exec" would hide
                "--net=" + host.namespaceFile(),
                "env",
                "CONTAINERS_CONF=" + own + "/containers.conf",
                "CONTAINERS_STORAGE_CONF=" + own + "/storage.conf");
        AgentFiles files = new AgentFiles(name, host.ip(), 5080, 5082, passwordHash, AgentFiles.secret(), "")
                .with("bind: 0.0.0.0");
        entering.put(site.add(files).inside(enter.toArray(String[]::new)).start(), enter);
    }

    public List<Agent> agents() {
        return site.agents();
    }

    /**
     * Writes the given version of an example file from {@code examples/providers/containers}. The extension is
     * {@code tar} or {@code yaml}.
     */
    public Path example(int version, String ending) throws IOException {
        Path file = folder.resolve("hello-" + version + "." + ending);
        if (!Files.exists(file)) {
            ExternalProgram.run(
                    "sh", "../examples/providers/containers/pack.sh", Integer.toString(version), folder.toString());
        }
        return file;
    }

    /** Runs podman with the host's storage. */
    public String podman(Agent agent, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(entering.get(agent));
        command.add("podman");
        command.addAll(List.of(arguments));
        return ExternalProgram.run(command).strip();
    }

    /** Stops the agents, and removes their pods and the network. */
    @Override
    public void close() throws IOException {
        site.close();
        for (Agent agent : site.agents()) {
            podman(agent, "pod", "rm", "--all", "--force", "--time=0");
        }
        network.close();
        AtomicFiles.deleteTree(folder);
    }
}
