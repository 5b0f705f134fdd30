package org.bowline.itests.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.bowline.itests.Site;

/** A client for the etcd member on one host. */
record Etcd(String address) {
    private static final List<Integer> PORTS = List.of(2379, 2380);

    /** Runs {@code etcdctl} with the given arguments and returns its output. */
    String ctl(String... words) throws IOException {
        Process process =
                command(words).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** Waits until this member is part of a cluster that accepts writes. */
    void awaitHealthy() throws IOException {
        Site.await(
                "etcd at " + address + " is healthy",
                Site.TIMEOUT,
                () -> command("endpoint", "health")
                                .inheritIO()
                                .start()
                                .onExit()
                                .join()
                                .exitValue()
                        == 0);
    }

    private ProcessBuilder command(String... words) {
        List<String> command = new ArrayList<>(List.of("etcdctl"));
        command.addAll(List.of("--dial-timeout=60s", "--command-timeout=60s"));
        command.add("--endpoints=http://" + address + ":" + PORTS.get(0));
        command.addAll(List.of(words));
        return new ProcessBuilder(command);
    }

    /** Retries the write until etcd accepts it, because {@code etcdctl} does not retry writes. */
    void write(String key, String value) throws IOException {
        Site.await(
                "etcd at " + address + " accepts " + key,
                Site.TIMEOUT,
                () -> ctl("put", key, value).equals("OK"));
    }

    String read(String key) throws IOException {
        return ctl("get", key, "--print-value-only");
    }

    /** Waits until this member sees the given number of started, voting members. */
    void awaitMembers(int count) {
        await().atMost(Site.TIMEOUT)
                .untilAsserted(() -> assertThat(ctl("member", "list").lines())
                        .hasSize(count)
                        .allMatch(member -> member.contains(", started, "))
                        .allMatch(member -> member.endsWith(", false")));
    }

    /** Waits until the member's port is closed. */
    void awaitFree() throws IOException {
        for (int port : PORTS) {
            InetSocketAddress socket = new InetSocketAddress(address, port);
            Site.await("port " + socket + " is free", Site.TIMEOUT, () -> isFree(socket));
        }
    }

    private static boolean isFree(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
