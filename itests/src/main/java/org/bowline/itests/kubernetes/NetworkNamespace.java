package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.bowline.base.libc.CLibrary;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;

/** The network of a host or a pod. A socket that is created in it stays there, whichever thread uses it. */
public record NetworkNamespace(long pid) {
    private static final int CLONE_NEWNET = 0x40000000;

    public static NetworkNamespace of(Lab lab, String host) throws IOException {
        return new NetworkNamespace(
                Long.parseLong(Files.readString(lab.directory().resolve("hosts/" + host + "/init.pid"))
                        .strip()));
    }

    /** Returns the command of a container that does nothing, and that {@link #ofPod} can find. */
    public static List<String> idleCommand(Lab lab, String name) {
        return List.of("sh", "-c", "trap exit TERM; sleep 86400 & wait", marker(lab, name));
    }

    /** Waits until the container with the {@link #idleCommand} of that name is running. */
    public static NetworkNamespace ofPod(Lab lab, String name) throws IOException {
        List<String> find =
                List.of("sh", "-c", "pgrep --oldest --full \"^sh -c trap.* $0\\$\" || true", marker(lab, name));
        Site.await(
                "the pod " + name + " is running",
                Site.TIMEOUT,
                () -> !ExternalProgram.capture(find).isBlank());
        return new NetworkNamespace(Long.parseLong(ExternalProgram.capture(find).strip()));
    }

    private static String marker(Lab lab, String name) {
        return lab.address(0) + "/" + name;
    }

    /** Runs a task on a new thread in this namespace, and waits for it. */
    public <T> T call(Callable<T> task) throws IOException {
        FutureTask<T> result = new FutureTask<>(() -> {
            int namespace = CLibrary.callInt("open", "/proc/" + pid + "/ns/net", 0);
            CLibrary.check(namespace, "open a network namespace");
            try {
                CLibrary.check(CLibrary.callInt("setns", namespace, CLONE_NEWNET), "enter a network namespace");
            } finally {
                CLibrary.callInt("close", namespace);
            }
            return task.call();
        });
        new Thread(result, "in-namespace").start();
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
