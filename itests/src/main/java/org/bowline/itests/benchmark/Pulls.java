package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;
import org.bowline.itests.scale.ProcessUsage;

/** Measures concurrent pulls of a single-layer image, from a follower's registry and from nginx. */
final class Pulls {
    private static final int CONCURRENCY = 20;
    private static final Pattern HEAP_SIZE = Pattern.compile("(?:DefNew|Tenured) +total (\\d+)K");

    private final MeasuredGroup group;
    private final Node node;
    private final Path folder;

    /** @param folder the directory for the image */
    Pulls(MeasuredGroup group, Path folder) {
        this.group = group;
        this.folder = folder;
        node = group.followers().get(0);
    }

    /** @param size the layer size in bytes */
    Figures run(long size) throws IOException {
        Payload layer = Payload.random(folder.resolve("layer.tar"), size);
        Payload archive = archive(layer);
        try (Transfer transfer = new Transfer(group, group.nodes(), archive)) {
            transfer.awaitHeld(group.nodes());
        }
        String url = "http://127.0.0.1:5081/v2/app/blobs/" + layer.digest();
        layer.check("the registry", curl(url).getInputStream());
        Figures figures = fromRegistry(url, size).put("nginx seconds", fromNginx());
        group.clear();
        return figures.remark("digest right");
    }

    /** Writes the image in the format of {@code docker save}. */
    private Payload archive(Payload layer) throws IOException {
        Files.writeString(folder.resolve("config.json"), """
                {"os": "linux", "architecture": "amd64", "rootfs": {"type": "layers", "diff_ids": ["%s"]}}
                """.formatted(layer.digest()));
        Files.writeString(folder.resolve("manifest.json"), """
                [{"Config": "config.json", "RepoTags": ["app:1"], "Layers": ["layer.tar"]}]
                """);
        Path tar = folder.resolve("image.tar");
        ExternalProgram.run(
                "tar", "-cf", tar.toString(), "-C", folder.toString(), "manifest.json", "config.json", "layer.tar");
        return Payload.of(tar);
    }

    private Figures fromRegistry(String url, long size) throws IOException {
        long pid = node.agent().pid();
        Files.writeString(Path.of("/proc/" + pid + "/clear_refs"), "5"); // resets the peak RSS
        long idle = ProcessUsage.rss(pid);
        long half = number(pid, "io", "wchar") + CONCURRENCY * size / 2;
        double cpu = node.agent().cpuSeconds();
        long began = System.nanoTime();
        List<Process> pulls = start(url);
        Site.await("half is sent", Site.TIMEOUT, () -> number(pid, "io", "wchar") >= half);
        long heapSize = HEAP_SIZE
                .matcher(ProcessUsage.jcmd(pid, "GC.heap_info"))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
        long heapInUse = ProcessUsage.of(node.agent()).heap();
        return new Figures()
                .put("seconds", secondsUntilEnd(pulls, began))
                .put("agent CPU s", node.agent().cpuSeconds() - cpu)
                .put("RSS MB before", idle / 1024.0)
                .put("peak RSS MB", number(pid, "status", "VmHWM") / 1024.0)
                .put("heap MB at half", heapSize / 1024.0)
                .put("of that live", heapInUse / 1024.0);
    }

    /** Reads a number from a file in {@code /proc}. */
    private static long number(long pid, String file, String key) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid, file)).stream()
                .filter(line -> line.startsWith(key + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private double fromNginx() throws IOException {
        Path config = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; user root; worker_processes auto; pid nginx.pid; events {}
                http { access_log off; sendfile on; server { listen 127.0.0.1:7000; root .; } }
                """);
        Process nginx = node.start(List.of("nginx", "-e", "stderr", "-p", folder.toString(), "-c", config.toString()));
        try {
            Site.await("nginx listens", Site.TIMEOUT, () -> Files.exists(folder.resolve("nginx.pid")));
            long began = System.nanoTime();
            return secondsUntilEnd(start("http://127.0.0.1:7000/layer.tar"), began);
        } finally {
            nginx.destroy();
            nginx.onExit().join();
        }
    }

    private List<Process> start(String url) throws IOException {
        List<Process> pulls = new ArrayList<>();
        while (pulls.size() < CONCURRENCY) {
            pulls.add(curl(url, "-o", "/dev/null"));
        }
        return pulls;
    }

    /** The download fails if the response is shorter than its declared length. */
    private Process curl(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("curl", "-fsS", "--noproxy", "*"));
        command.addAll(List.of(arguments));
        return node.start(command);
    }

    static double secondsUntilEnd(List<Process> pulls, long began) throws IOException {
        for (Process pull : pulls) {
            if (pull.onExit().join().exitValue() != 0) {
                throw new IOException("curl exited with " + pull.exitValue());
            }
        }
        return (System.nanoTime() - began) / 1e9;
    }
}
