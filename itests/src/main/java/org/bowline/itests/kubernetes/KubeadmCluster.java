package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.kubernetes.KubernetesBenchmark.CreateTimes;

/** Creates a cluster with {@code itests/kubeadm-cluster}, for comparison with Bowline. */
final class KubeadmCluster {
    private static final String SCRIPT =
            Inputs.checkout("itests/kubeadm-cluster").toString();

    private final List<Lab.Host> hosts = new ArrayList<>();
    private final String work;

    /** Adds hosts to the lab, and does everything that is not timed. */
    KubeadmCluster(Lab lab, int nodes) throws IOException {
        work = lab.directory().resolve("kubeadm").toString();
        String bundle = Inputs.bundle(Inputs.VERSION).toString();
        ExternalProgram.run(
                SCRIPT, "build", work, bundle, Inputs.program("kubeadm").toString());
        while (hosts.size() < nodes) {
            hosts.add(lab.add("edge-" + (hosts.size() + 1)));
        }
        for (Lab.Host host : hosts) {
            run("prepare", host);
        }
    }

    /** Imports the images and runs kubeadm on all hosts. Afterwards, checks that all system pods become ready. */
    CreateTimes create() throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletionService<Instant> tasks = new ExecutorCompletionService<>(threads);
        Instant start = Instant.now();
        try {

            for (Lab.Host host : hosts) {
                tasks.submit(() -> run("create", host));
            }
            Callable<Instant> observe = () -> {
                try (ApiObserver api = observer()) {
                    return api.awaitReadyNodes(hosts.size());
                }
            };
            Future<Instant> ready = tasks.submit(observe);
            Instant finished = start;
            for (int i = 0; i <= hosts.size(); i++) {
                finished = tasks.take().get(); // in order of completion, so that a failure is reported immediately
            }
            awaitSystemPods();
            return new CreateTimes(Duration.between(start, ready.get()), Duration.between(start, finished));
        } catch (ExecutionException e) {
            throw new IOException("kubeadm did not create a cluster", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Expects four pods on each control-plane node, kube-proxy on each node, and two of CoreDNS. */
    private void awaitSystemPods() throws IOException {
        int expected = 4 * 3 + hosts.size() + 2;
        try (ApiObserver api = observer()) {
            api.await(
                    expected + " ready system pods",
                    "/api/v1/namespaces/kube-system/pods",
                    pods -> pods.stream().filter(ApiObserver::isReady).count() == expected);
        }
    }

    private ApiObserver observer() throws IOException {
        return new ApiObserver(hosts.get(0), Path.of("/etc/kubernetes/admin.conf"));
    }

    /** Returns the time at which the action finished. */
    private Instant run(String action, Lab.Host host) throws IOException {
        List<String> command = new ArrayList<>(host.command(SCRIPT, action, work, "" + hosts.indexOf(host)));
        hosts.forEach(each -> command.add(each.address()));
        ExternalProgram.capture(command);
        return Instant.now();
    }
}
