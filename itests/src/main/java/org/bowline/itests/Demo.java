package org.bowline.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.itests.kubernetes.Inputs;
import org.bowline.itests.kubernetes.KubernetesDemo;
import org.bowline.itests.kubernetes.KubernetesSite;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demonstrates the main workflow: starts agents, links them with tokens, uploads a file and waits until it reaches
 * every host. The agents keep running until Ctrl-C.
 */
public final class Demo {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final DemoOptions options;
    private final long startNanos;
    private final Path folder;
    private final Site site;
    private final CountDownLatch cleaned = new CountDownLatch(1);
    private volatile boolean failed; // after a failure the directory is kept for its logs

    private Demo(DemoOptions options, long startNanos) throws IOException {
        this.options = options;
        this.startNanos = startNanos;
        if (options.kubernetes()) {
            KubernetesSite hosts = new KubernetesSite(options.home());
            this.folder = hosts.lab().directory();
            this.site = hosts;
        } else {
            this.folder = Files.createTempDirectory("bowline-demo-");
            this.site = new Site(options.home(), folder);
        }
    }

    /** Runs the demo; see {@link DemoOptions} for its arguments. */
    public static void main(String[] args) throws Exception {
        DemoOptions options;
        try {
            options = DemoOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println("bowline-demo: " + e.getMessage());
            System.err.println(DemoOptions.USAGE);
            System.exit(2);
            return;
        }
        if (options.help()) {
            System.out.println(DemoOptions.USAGE);
            return;
        }
        Demo demo = new Demo(options, System.nanoTime());
        Thread cleaning = new Thread(demo::clean, "bowline-demo-clean");
        Runtime.getRuntime().addShutdownHook(cleaning);
        try {
            demo.run();
        } catch (IOException e) {
            demo.print(
                    demo.site instanceof KubernetesSite hosts
                            ? hosts.diagnostics()
                            : "The logs are in " + demo.folder + "/*/log");
            demo.print("Failed: " + e.getMessage());
            demo.failed = true;
            System.exit(1);
        }
        demo.cleaned.await();
    }

    private void run() throws IOException {
        String password = AgentFiles.secret();
        String hash = AgentFiles.hash(password);
        if (site instanceof KubernetesSite hosts) {
            runKubernetes(hosts, password, hash);
        } else {
            runOnLoopback(password, hash);
        }
    }

    private void runKubernetes(KubernetesSite hosts, String password, String hash) throws IOException {
        KubernetesDemo demo = new KubernetesDemo(hosts, this::print);
        demo.play(hash);
        if (options.json().isPresent()) {
            writeJson(
                    options.json().get(),
                    Map.of("page", demo.page(), "kubeconfig", hosts.kubeconfig().toString()));
        }
        printNextSteps(
                site.agents(),
                password,
                "  Kubernetes",
                "    page      " + demo.page(),
                "    kubectl   " + Inputs.program("kubectl") + " --kubeconfig " + hosts.kubeconfig() + " get pods");
    }

    private void runOnLoopback(String password, String hash) throws IOException {
        int all = options.hosts() + options.unlinked();
        print("Starting " + all + " agents");
        for (int i = 0; i < all; i++) {
            site.start(AgentFiles.on("edge-" + (i + 1), address(i), hash));
        }
        List<Agent> agents = site.agents();
        for (Agent agent : agents) {
            agent.awaitReady();
            print(agent.name() + " is ready");
        }
        List<Agent> linked = agents.subList(0, options.hosts());
        link(linked);
        Path content = options.content().isPresent() ? options.content().get() : sampleContent();
        sync(linked, content);
        if (options.cluster()) {
            ClusterDemo demo = new ClusterDemo(
                    linked.subList(0, 3), Path.of(System.getProperty("bowline.providers")), folder, this::print);
            demo.play();
        }
        if (options.json().isPresent()) {
            writeJson(options.json().get(), Map.of());
        }
        printNextSteps(agents, password);
    }

    private void link(List<Agent> linked) throws IOException {
        Agent leader = linked.get(0);
        for (Agent follower : linked.subList(1, linked.size())) {
            Site.link(follower, Site.token(leader), LIMIT);
            print(follower.name() + " is linked to " + leader.name());
        }
        for (Agent agent : linked) {
            Site.awaitHosts(agent, linked.size(), row -> true, "all hosts listed", LIMIT);
        }
    }

    private void sync(List<Agent> linked, Path content) throws IOException {
        String name = content.getFileName().toString();
        print("Uploading %s (%.1f MB) on %s"
                .formatted(name, Files.size(content) / 1e6, linked.get(0).name()));
        JsonNode item = linked.get(0).rest().upload(content, name);
        String digest = item.path("digest").asString();
        int[] shown = {-1};
        Site.await("all hosts Synced", Duration.ofMinutes(30), () -> {
            JsonNode rows = linked.get(0).rest().get("/hosts").path("items");
            int percent = percent(rows);
            if (percent / 10 != shown[0] / 10 || shown[0] < 0) {
                shown[0] = percent;
                print("Syncing " + percent + " %");
            }
            return allSynced(rows);
        });
        for (Agent agent : linked) {
            String held = Site.digestOf(agent, digest);
            if (!held.equals(digest)) {
                throw new IOException(agent.name() + " has content with digest " + held + ", expected " + digest);
            }
        }
        print("All " + linked.size() + " hosts are Synced; verified digest " + digest);
    }

    private static boolean allSynced(JsonNode rows) {
        for (JsonNode row : rows) {
            if (!Site.synced(row)) {
                return false;
            }
        }
        return true;
    }

    private static int percent(JsonNode rows) {
        int lowest = 100;
        for (JsonNode row : rows) {
            lowest = Math.min(lowest, row.path("content").path("percent").asInt());
        }
        return lowest;
    }

    /** Returns sample content: a copy of the largest file in the agent's installation directory. */
    private Path sampleContent() throws IOException {
        try (Stream<Path> files = Files.walk(options.home().resolve("system"))) {
            Path largest = files.filter(Files::isRegularFile)
                    .max(Comparator.comparingLong(path -> path.toFile().length()))
                    .orElseThrow(() -> new IOException("the installation directory is empty"));
            return Files.copy(largest, folder.resolve(largest.getFileName()));
        }
    }

    private void writeJson(Path file, Map<String, String> more) throws IOException {
        ObjectNode root = Json.MAPPER.createObjectNode();
        more.forEach(root::put);
        ArrayNode list = root.putArray("agents");
        for (Agent agent : site.agents()) {
            list.addObject()
                    .put("name", agent.name())
                    .put("url", agent.url())
                    .put("token", agent.token())
                    .put("pid", site.pid(agent))
                    .put("base", agent.base().toString());
        }
        Path written = Files.createTempFile(file.toAbsolutePath().getParent(), "demo", ".json");
        Json.MAPPER.writerWithDefaultPrettyPrinter().writeValue(written.toFile(), root);
        Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private void printNextSteps(List<Agent> agents, String password, String... more) {
        print("Done in " + seconds() + " s");
        System.out.println();
        for (Agent agent : agents) {
            System.out.println("  " + agent.name());
            System.out.println("    Local UI  " + agent.url());
            System.out.println("    shell     " + options.home().resolve("bin/bowline") + " --base " + agent.base());
        }
        Stream.of(more).forEach(System.out::println);
        System.out.println();
        System.out.println("  Sign in as " + AgentFiles.ADMIN + " with password " + password + " on each host.");
        System.out.println("  The certificates are self-signed, so your browser will show a warning.");
        System.out.println("  Press Ctrl-C to stop all agents and remove " + folder);
    }

    private void print(String line) {
        System.out.println(String.format(Locale.ROOT, "%7s s  ", seconds()) + line);
    }

    private String seconds() {
        return String.format(Locale.ROOT, "%.1f", (System.nanoTime() - startNanos) / 1e9);
    }

    private static String address(int host) {
        boolean manyLoopbacks =
                System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("linux");
        return manyLoopbacks ? "127.0.0." + (11 + host) : "127.0.0.1";
    }

    private void clean() {
        site.close();
        try {
            if (!failed && !options.kubernetes()) { // a lab removes its own directory
                AtomicFiles.deleteTree(folder);
            }
        } catch (IOException e) {
            System.err.println("bowline-demo: could not remove " + folder + ": " + e.getMessage());
        }
        cleaned.countDown();
    }
}
