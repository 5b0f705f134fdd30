package org.bowline.itests.browser;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;
import org.bowline.itests.kubernetes.Inputs;
import org.bowline.itests.kubernetes.KubernetesSite;

/** Fills a site with applications. Each has its own package, a running pod, and two volumes with copied snapshots. */
final class LargeSite {
    static final int APPLICATIONS = 50;
    static final int VOLUMES = 2 * APPLICATIONS;

    /** The application whose volumes get further snapshots. */
    static final String FIRST = name(1);

    private static final int FURTHER_SNAPSHOTS = 9;
    private static final int INSTALLATIONS_AT_ONCE = 6; // an installation mostly waits for its pod
    private static final Duration COPIED = Duration.ofMinutes(15);

    private LargeSite() {}

    /** Creates a cluster of two linked hosts, and blocks until all applications run and their volumes are copied. */
    static void fill(KubernetesSite site) throws IOException, InterruptedException {
        Agent leader = site.agents().get(0);
        String bundle = site.upload(Inputs.bundle(Inputs.VERSION));
        Map<String, String> parameters = Map.of("virtual-ip", site.virtualIp(), "control-plane-workloads", "true");
        site.createCluster(
                site.planCluster(bundle, List.of(leader), List.of(site.agents().get(1)), parameters));

        System.out.println("Installing " + APPLICATIONS + " applications");
        site.upload(Inputs.busybox());
        installAll(site);

        System.out.println("Waiting for the snapshots of " + VOLUMES + " volumes");
        Site.await(
                "all volumes have a copy",
                COPIED,
                () -> leader.rest()
                                .get("/volumes")
                                .path("items")
                                .valueStream()
                                .filter(volume -> volume.hasNonNull("newest"))
                                .count()
                        == VOLUMES);
        for (int i = 0; i < FURTHER_SNAPSHOTS; i++) {
            site.complete("/volumes/" + FIRST + "/snapshots", Map.of());
        }
    }

    private static void installAll(KubernetesSite site) throws IOException, InterruptedException {
        List<Callable<String>> installations = new ArrayList<>();
        for (int i = 1; i <= APPLICATIONS; i++) {
            String name = name(i);
            site.upload(pack(site, name));
            installations.add(() -> {
                site.complete("/applications?accept=unsigned", Map.of("source", name));
                return name;
            });
        }

        ExecutorService threads = Executors.newFixedThreadPool(INSTALLATIONS_AT_ONCE);
        try {
            for (Future<String> installation : threads.invokeAll(installations)) {
                installation.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("An installation failed", e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns a chart archive with the given name. */
    private static Path pack(KubernetesSite site, String name) throws IOException {
        Path charts = Files.createDirectories(site.lab().directory().resolve("charts"));
        Path chart = charts.resolve(name);
        ExternalProgram.run(
                "cp", "-r", Inputs.checkout("itests/src/main/charts/small").toString(), chart.toString());
        Path metadata = chart.resolve("Chart.yaml");
        Files.writeString(metadata, Files.readString(metadata).replace("name: small", "name: " + name));
        site.helm("package", chart.toString(), "--destination", charts.toString());
        return charts.resolve(name + "-1.0.0.tgz");
    }

    private static String name(int number) {
        return String.format(Locale.ROOT, "app-%02d", number);
    }
}
