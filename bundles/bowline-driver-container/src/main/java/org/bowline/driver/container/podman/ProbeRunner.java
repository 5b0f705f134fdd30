package org.bowline.driver.container.podman;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.container.manifest.Pod;

/** Runs one probe of one start of a container, whenever it is due. For one thread. */
final class ProbeRunner {
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(10); // the other pods wait meanwhile
    private static final Duration FOR_PODMAN = Duration.ofSeconds(5); // to get into the container
    private static final Duration WHILE_AWAITED = Duration.ofSeconds(1);
    private static final int STATUS_LINE = "HTTP/1.1 200".length();

    private final Pod.Probe probe;
    private final Podman podman;
    private final String container;
    private final String address;
    private long due; // by System.nanoTime
    private int failures; // in a row
    private boolean passed; // once at least
    private String problem = "has not run yet";

    /** @param address at which the pod's ports are reached */
    ProbeRunner(Pod.Probe probe, Podman podman, String container, String address) {
        this.probe = probe;
        this.podman = podman;
        this.container = container;
        this.address = address;
        due = System.nanoTime() + probe.delay().toNanos();
    }

    /** @param awaited whether to try more often than its period until it passes, as for readiness */
    ProbeRunner poll(boolean awaited) {
        if (System.nanoTime() - due >= 0) {
            try {
                run();
                failures = 0;
                passed = true;
            } catch (IOException e) {
                failures++;
                problem =
                        (probe.command().isEmpty() ? "fails at port " + probe.port() : "fails") + ": " + e.getMessage();
            }
            due = System.nanoTime() + (awaited && !passed ? WHILE_AWAITED : probe.period()).toNanos();
        }
        return this;
    }

    private void run() throws IOException {
        Duration timeout = ReconcileLoop.min(probe.timeout(), MAX_TIMEOUT);
        if (!probe.command().isEmpty()) {
            List<String> arguments = new ArrayList<>(List.of("exec", container));
            arguments.addAll(probe.command());
            podman.start(arguments).await(timeout.plus(FOR_PODMAN));
            return;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, probe.port()), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            if (!probe.request().isEmpty()) {
                socket.getOutputStream().write(probe.request().getBytes(StandardCharsets.US_ASCII));
                String status = new String(socket.getInputStream().readNBytes(STATUS_LINE), StandardCharsets.US_ASCII);
                if (!status.matches("HTTP/1\\.[01] [23]\\d\\d")) {
                    throw new IOException(status.startsWith("HTTP/") ? status : "the answer is not HTTP");
                }
            }
        }
    }

    boolean hasPassed() {
        return passed;
    }

    boolean hasJustFailed() {
        return failures > 0;
    }

    /** Whether it has failed as often in a row as its threshold says. */
    boolean isFailing() {
        return failures >= probe.threshold();
    }

    /** To be put behind the name of the probe. */
    String problem() {
        return problem;
    }
}
