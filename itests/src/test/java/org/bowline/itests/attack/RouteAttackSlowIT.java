package org.bowline.itests.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Attacks every route that a packaged agent has registered, so a new route is covered without a change here. The agents
 * have the shipped heap, and exit if it is exhausted.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class RouteAttackSlowIT {
    private static final int MORE_THAN_THREADS = 66;
    private static final int MORE_THAN_HEAP = 200; // MiB
    private static final int AT_ONCE = 12; // as many bodies as the agent admits

    /** The only routes for which a follower has a reason to read a stream. */
    private static final Set<String> ON_ANY_HOST = Set.of("/shell", "/backups/host/restore", "/backups/site/restore");

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent follower;
    private static long pid;
    private static List<Target> routes;
    private static List<Target> streamed;

    private final List<HostileRequest> held = new ArrayList<>();

    @AutoClose("shutdownNow")
    private final ExecutorService clients = Executors.newFixedThreadPool(AT_ONCE);

    @BeforeAll
    static void start() throws IOException {
        site = TestAgents.site("attack");
        site.beforeFirstStart(agent -> agent.withJvmOption(TestAgents.FAST_CIPHERS));
        leader = site.start(TestAgents.agent("alpha"));
        follower = site.start(TestAgents.agent("beta"));
        site.awaitReady();
        site.linkAll();
        for (Agent agent : site.agents()) {
            Site.await(
                    "the modules of the highest layer have started",
                    Site.TIMEOUT,
                    () -> agent.rest()
                                    .send("GET", "/application-packages", BodyPublishers.noBody())
                                    .status()
                            == 200);
        }
        pid = leader.pid();
        routes = Target.all(leader);
        streamed = routes.stream().filter(Target::isStreamed).toList();
        assertThat(streamed).map(Target::path).contains("/uploads/x");
        assertThat(routes).flatMap(Target::fields).contains("password");
    }

    @AfterEach
    void theAgentHasSurvived() throws IOException {
        disconnect();
        assertThat(leader.pid()).isEqualTo(pid);
    }

    @Test
    void noRouteReadsABodyBeforeTheRoleIsChecked() throws IOException {
        for (Target route : routes) {
            if (!route.open()) {
                try (var request = new HostileRequest(route, 1000, HostileRequest.EXPECT)) {
                    assertThat(request.status()).as("%s", route).isEqualTo(401);
                }
            }
        }
    }

    @Test
    void aFollowerReadsNoUpload() throws IOException {
        for (Target route : Target.all(follower)) {
            if (route.isStreamed() && !ON_ANY_HOST.contains(route.path())) {
                try (var request = new HostileRequest(route, 1000, route.authorization(), HostileRequest.EXPECT)) {
                    assertThat(request.status()).as("%s", route).isBetween(400, 499);
                }
            }
        }
    }

    @Test
    void theShellOfAFollowerReadsNoPackage(@TempDir Path directory) throws Exception {
        Path file = Files.write(directory.resolve("padded.tar"), Payloads.paddedPackage());

        assertThat(Shell.run(follower, "", "content:add", "@" + file).errors()).contains("Use the leader");
    }

    @Test
    void stalledRequestsDoNotBlockNewConnections() throws IOException {
        for (Target route : routes) {
            hold(route, 1000);
        }
        assertAcceptsConnections("one request for each route");
        for (Target route : streamed) {
            disconnect();
            for (int i = 0; i < MORE_THAN_THREADS; i++) {
                hold(route, 1000);
            }
            assertAcceptsConnections(route);
        }
    }

    @Test
    void uploadsThatStallAfterMuchDataDoNotExhaustTheHeap() throws Exception {
        byte[] start = Payloads.paddedPackage();
        for (Target route : streamed) {
            List<Future<Boolean>> sending = new ArrayList<>();
            for (int i = 0; i < AT_ONCE; i++) {
                HostileRequest request = hold(route, 2L * start.length);
                sending.add(request.send(start, 1));
            }
            for (Future<Boolean> sent : sending) {
                sent.get();
            }
            assertAcceptsConnections(route);
            disconnect();
        }
    }

    @Test
    void bodiesLargerThanTheHeapAreRefusedOrStreamed() throws IOException {
        byte[] mebibyte = " ".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
        for (Target route : routes) {
            int status = send(route, mebibyte, MORE_THAN_HEAP);
            assertThat(status).as("%s", route).isNotEqualTo(500);
            if (route.readsJson()) {
                assertThat(status == HostileRequest.CLOSED || status >= 400)
                        .as("%s: %d", route, status)
                        .isTrue();
            }
        }
    }

    @Test
    void amplifyingBodiesDoNotExhaustTheHeap() throws Exception {
        List<byte[]> files = Payloads.files();
        for (Target route : routes) {
            List<Callable<Integer>> requests = new ArrayList<>();
            if (route.isStreamed()) {
                files.forEach(file -> requests.add(() -> send(route, file, 1)));
            } else if (route.readsJson()) {
                for (String body : Payloads.json(route.fields())) {
                    requests.add(() -> send(route, body.getBytes(StandardCharsets.UTF_8), 1));
                }
            }
            assertThat(concurrently(requests)).as("%s", route).doesNotContain(500);
        }
    }

    @Test
    void amplifyingChartsAreRefusedAndReleaseTheirMemory() throws Exception {
        for (var chart : Payloads.charts().entrySet()) {
            Callable<String> form = upload(chart.getKey(), chart.getValue());

            assertThat(form.call()).as(chart.getKey()).isEqualTo("input-too-large");
            assertThat(concurrently(Collections.nCopies(AT_ONCE, form))).isSubsetOf("input-too-large", "memory-busy");
        }
        String values = "a: [" + "{password: b},".repeat(15_000) + "]"; // needs most of one budget
        Callable<String> form = upload("large", Payloads.chart("large", "values.yaml", values));

        assertThat(concurrently(Collections.nCopies(AT_ONCE, form))).isSubsetOf("", "memory-busy");
        assertThat(form.call()).isEmpty();
    }

    /** Uploads a chart, and returns a task that opens its form and returns the refusal code, if any. */
    private static Callable<String> upload(String name, byte[] chart) throws IOException {
        Rest rest = leader.rest();
        assertThat(rest.send("PUT", "/uploads/" + name + ".tgz", BodyPublishers.ofByteArray(chart))
                        .status())
                .isEqualTo(201);
        return () -> rest.send("GET", "/application-packages/" + name + "/form", BodyPublishers.noBody())
                .refusal();
    }

    private <T> List<T> concurrently(List<Callable<T>> requests) throws Exception {
        List<T> results = new ArrayList<>();
        for (Future<T> result : clients.invokeAll(requests)) {
            results.add(result.get());
        }
        return results;
    }

    private static int send(Target route, byte[] data, int times) throws IOException {
        try (var request = new HostileRequest(route, (long) data.length * times, route.authorization())) {
            var sent = request.send(data, times);
            int status = request.status();
            if (route.isStreamed() && status == 200) { // the shell responds before it reads
                sent.join();
            }
            return status;
        }
    }

    /** Retries, because the agent refuses an address that has reached its limit of connections within a second. */
    private HostileRequest hold(Target route, long length) throws IOException {
        Site.await("the agent accepts " + route, Site.TIMEOUT, () -> tryToHold(route, length));
        return held.get(held.size() - 1);
    }

    private boolean tryToHold(Target route, long length) throws IOException {
        try {
            held.add(new HostileRequest(route, length, route.authorization()));
            return true;
        } catch (SocketException | SSLException refused) {
            return false;
        }
    }

    /** Ends the stalled requests, and waits until the next attack will be admitted. */
    private void disconnect() throws IOException {
        for (HostileRequest request : held) {
            request.close();
        }
        held.clear();
        Site.await(
                "uploads are admitted again",
                Site.TIMEOUT,
                () -> leader.rest()
                                .send("PUT", "/uploads/probe", BodyPublishers.ofString("probe"))
                                .status()
                        == 201);
    }

    private static void assertAcceptsConnections(Object attack) throws IOException {
        Rest newClient = new Rest(leader.url(), leader.token(), Duration.ofSeconds(45));
        assertThat(newClient.send("GET", "/hosts", BodyPublishers.noBody()).status())
                .as("during %s", attack)
                .isEqualTo(200);
    }
}
