package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;

/**
 * Counts the connections that the kernel has dropped because a pod's backlog was full. The counters are read as soon as
 * a request has failed, because they disappear when an upgrade replaces the pod. Thread-safe.
 */
final class ListenOverflows implements AutoCloseable {
    /** Prints the first process and the counter of each pod. A pod can exit while the script runs. */
    private static final String SCRIPT = """
        own=$(readlink /proc/self/ns/net)
        for pid in $(lsns --noheadings --type net --output PID); do
            [ "$(readlink /proc/$pid/ns/net)" = "$own" ] ||
                nsenter --target $pid --net nstat -asz TcpExtListenOverflows 2>/dev/null |
                    awk -v pid=$pid '/^Tcp/ { print pid, $2 }'
        done""";

    private final KubernetesSite site;
    private final RequestLoad load;
    private final Map<String, Integer> byPod = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> polling;
    private int failuresSeen;

    ListenOverflows(KubernetesSite site, RequestLoad load) {
        this.site = site;
        this.load = load;
        polling = timer.scheduleWithFixedDelay(this::readAfterFailure, 0, 100, TimeUnit.MILLISECONDS);
    }

    private synchronized void readAfterFailure() {
        int failures = load.failures().size();
        if (failures == failuresSeen) {
            return;
        }
        failuresSeen = failures;
        try {
            for (Agent node : site.running()) {
                for (String line : site.on(node, SCRIPT).lines().toList()) {
                    String[] fields = line.split(" ");
                    byPod.put(node.name() + "/" + fields[0], Integer.parseInt(fields[1]));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the sum for all pods, as of the last failed request.
     *
     * @throws ExecutionException if the counters could not be read earlier
     */
    int total() throws ExecutionException {
        if (polling.state() == Future.State.FAILED) {
            throw new ExecutionException(polling.exceptionNow());
        }
        readAfterFailure();
        return byPod.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        timer.close();
    }
}
