package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.bowline.itests.scale.ProcessUsage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates the Kubernetes modules 30 times on a running node, and uses each version. */
class HotUpdateLeakLongIT extends ApplicationScenario {
    private static final List<String> FEATURES = List.of(
            "bowline-driver-kubernetes",
            "bowline-applications",
            "bowline-volumes",
            "bowline-graphs",
            "bowline-ingress",
            "bowline-network-policy");
    private static final int WARM_UP = 5;
    private static final int SAMPLE_INTERVAL = 5; // updates between two lines of output
    private static final int UPDATES = Integer.getInteger("updates", 30);

    /** A pooled thread can keep the version that started it. A leak may affect only one update in six. */
    private static final int LOADER_TOLERANCE = 2;

    private static final int THREAD_TOLERANCE = 4;

    private Releases releases;
    private int number = 1;

    private record Usage(long loaders, ProcessUsage process) {}

    @BeforeAll
    void start(@TempDir Path files) throws IOException {
        releases = new Releases(TestAgents.home(), files);
        site = TestAgents.kubernetesSite(
                1,
                agent -> releases.trust(agent.base()),
                // Otherwise, the JDK's soft references keep old classes until the heap is full.
                agent -> agent.withJvmOption("-XX:SoftRefLRUPolicyMSPerMB=0")
                        .withTimer("canary", Duration.ofSeconds(1))
                        .withTimer("watch", Duration.ofSeconds(2)));
        site.createClusterWithGuestbook();
    }

    @Test
    void aHealthyUpdateIsNoIncident() throws Exception {
        eventually(() -> assertThat(incidents()).isEmpty());
        FutureTask<Void> updates = new FutureTask<>(() -> {
            update(2);
            return null;
        });
        Set<String> seen = new TreeSet<>();

        new Thread(updates, "updates").start();
        Site.await("the updates have finished", Site.TIMEOUT.multipliedBy(2), () -> {
            seen.addAll(incidents());
            return updates.isDone();
        });

        updates.get();
        assertThat(seen).isEmpty();
    }

    /** Omits that the volume is unprotected, because a single node cannot have a copy of it. */
    private List<String> incidents() throws IOException {
        return rest().get("/site-status").path("incidents").findValuesAsString("title").stream()
                .filter(title -> !title.endsWith(" is unprotected"))
                .toList();
    }

    @Test
    void classLoadersAndThreadsDoNotAccumulate() throws Exception {
        update(WARM_UP);
        Usage before = usage();

        update(UPDATES);

        eventually(() -> {
            Usage after = usage();
            assertThat(after.loaders()).isLessThanOrEqualTo(before.loaders() + LOADER_TOLERANCE);
            assertThat(after.process().threadCount())
                    .as("%s", after.process().extraThreads(before.process()))
                    .isLessThanOrEqualTo(before.process().threadCount() + THREAD_TOLERANCE);
        });
    }

    private void update(int times) throws Exception {
        for (int i = 0; i < times; i++) {
            number++;
            new Rollouts(edge(1), Site.TIMEOUT).all(releases.next(FEATURES, "0.1." + number, number));
            eventually(() ->
                    assertThat(status("guestbook").path("health").asString()).isEqualTo("healthy"));
            site.complete("/volumes/guestbook/snapshots", Map.of());
            if ((number - 1) % SAMPLE_INTERVAL == 0) {
                usage();
            }
        }
    }

    private Usage usage() throws IOException {
        long pid = site.pid(edge(1));
        ProcessUsage.jcmd(pid, "GC.run"); // HTTP clients stop after one collection, and free their loaders in the next
        ProcessUsage process = ProcessUsage.of(pid);
        long loaders = ProcessUsage.jcmd(pid, "VM.classloader_stats")
                .lines()
                .filter(line -> line.contains("BundleClassLoader"))
                .count();
        String metaspace =
                ProcessUsage.jcmd(pid, "VM.metaspace").replaceFirst("(?s).*?Metaspace +used (\\d+K).*", "$1");
        System.out.printf(
                "After %d updates: %d class loaders, %s of Metaspace, %d threads%n",
                number - 1, loaders, metaspace, process.threadCount());
        return new Usage(loaders, process);
    }
}
