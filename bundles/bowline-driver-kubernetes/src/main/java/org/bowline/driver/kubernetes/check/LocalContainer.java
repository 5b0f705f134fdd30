package org.bowline.driver.kubernetes.check;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.bowline.base.json.Json;
import org.bowline.base.libc.CLibrary;
import org.bowline.base.process.FileTree;
import org.bowline.base.process.ProcessTable;
import org.bowline.base.thread.NamedThreads;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running container of Bowline on this node. The checks act from inside one, so they take the same paths as an
 * application, and need no image of their own. Thread-safe.
 *
 * @param pid the container's first process
 * @param started that process's start time in clock ticks, which tells it from a later one with the same id
 */
record LocalContainer(long pid, long started) {
    private static final Logger LOG = LoggerFactory.getLogger(LocalContainer.class);
    private static final int O_CLOEXEC = 02000000; // with O_RDONLY
    private static final int CLONE_NEWNET = 0x40000000;

    /** The part of runc's state that identifies a container. */
    private record State(
            @JsonProperty("init_process_pid") long pid,
            @JsonProperty("init_process_start") long started,
            Configuration config) {}

    private record Configuration(@Nullable List<String> labels) {}

    /** Reads the state of all containers, so keep the result while it {@linkplain #isRunning is running}. */
    static Optional<LocalContainer> find(String name) throws IOException {
        List<String> wanted =
                List.of("io.kubernetes.cri.sandbox-namespace=kube-system", "io.kubernetes.cri.container-name=" + name);
        for (Path directory : FileTree.children(NodePaths.RUNC)) {
            try {
                State container = Json.read(Files.readAllBytes(directory.resolve("state.json")), State.class);
                List<String> labels = container.config().labels();
                LocalContainer found = new LocalContainer(container.pid(), container.started());
                if (labels != null && labels.containsAll(wanted) && found.isRunning()) {
                    return Optional.of(found);
                }
            } catch (NoSuchFileException e) {
                LOG.debug("The container {} is starting or has just exited", directory.getFileName());
            }
        }
        return Optional.empty();
    }

    /** Returns the path at which the host sees a file of the container, including its mounts. */
    Path resolve(String absolute) {
        return Path.of("/proc/" + pid + "/root" + absolute);
    }

    boolean isRunning() {
        return ProcessTable.row(pid)
                .filter(row -> row.alive() && row.started() == started)
                .isPresent();
    }

    /**
     * Runs a task whose sockets belong to the pod, and waits for it. The task gets its own thread, which exits instead
     * of returning to the host's namespace. It must not start threads or programs, because they would inherit the
     * namespace.
     */
    <T> T call(Callable<T> task) throws IOException {
        FutureTask<T> result = new FutureTask<>(() -> {
            enter();
            return task.call();
        });
        NamedThreads.start("bowline-kubernetes-pod-probe", result);
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a network check");
        }
    }

    private void enter() throws IOException {
        int namespace = CLibrary.callInt("open", "/proc/" + pid + "/ns/net", O_CLOEXEC);
        CLibrary.check(namespace, "open the network namespace of a pod");
        try {
            CLibrary.check(CLibrary.callInt("setns", namespace, CLONE_NEWNET), "enter the network of a pod");
        } finally {
            CLibrary.callInt("close", namespace);
        }
    }
}
