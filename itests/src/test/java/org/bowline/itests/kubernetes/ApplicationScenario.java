package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Shell;
import tools.jackson.databind.JsonNode;

/** Ordered tests that manage applications on three control-plane nodes. */
abstract class ApplicationScenario extends KubernetesScenario {
    static final String PASSWORD = "a long enough password";
    static final int REFUSED = 5;

    /** Runs a command, whose arguments are separated by spaces, and returns everything that it prints. */
    String shell(int exitCode, String command) throws Exception {
        return shell(exitCode, command, "");
    }

    String shell(int exitCode, String command, String input) throws Exception {
        Shell.Outcome outcome = Shell.run(site.running().get(0), input, command.split(" "));
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome).isEqualTo(exitCode);
        return outcome.output() + outcome.errors();
    }

    JsonNode status(String application) throws IOException {
        return rest().get("/applications/" + application);
    }

    static Rest.Response upgrade(Agent agent, String application, Map<String, ?> request) throws IOException {
        return agent.rest()
                .send(
                        "POST",
                        "/applications/" + application + "/upgrade?accept=unsigned,signer-change",
                        Rest.json(request));
    }

    /** Uploads a chart that misbehaves on request, and its image. */
    void uploadProbe() throws IOException {
        site.upload(Inputs.busybox());
        Path chart = Inputs.checkout("itests/src/test/resources/org/bowline/itests/kubernetes/probe");
        site.helm(
                "package",
                chart.toString(),
                "--destination",
                site.lab().directory().toString());
        site.upload(site.lab().directory().resolve("probe-1.0.0.tgz"));
    }

    /** Returns a request that applies values to the probe chart. */
    static Map<String, ?> probe(String values) {
        return Map.of("source", "probe", "values", values, "timeoutSeconds", 120);
    }

    static String operation(Rest.Response accepted) {
        assertThat(accepted.status()).as("%s", accepted.body()).isEqualTo(202);
        return accepted.body().path("operation").asString();
    }

    /** Waits until an operation has ended with the status, and returns the reason for a failure. */
    String awaitOperation(String id, String status) throws IOException {
        eventually(
                () -> assertThat(rest().get("/operations/" + id).path("status").asString())
                        .isIn("completed", "failed"));
        JsonNode operation = rest().get("/operations/" + id);
        assertThat(operation.path("status").asString()).as("%s", operation).isEqualTo(status);
        return operation.at("/reason/detail").asString();
    }

    /** Takes a snapshot, and returns its name. */
    String snapshot(String namespace) throws Exception {
        return shell(0, "snapshot:create " + namespace).replaceFirst("(?s).*Took the snapshot (\\S+).*", "$1");
    }

    void awaitVolume(String claim, String state) {
        eventually(() -> assertThat(site.volume(claim).path("state").asString())
                .as("%s", site.volume(claim))
                .isEqualTo(state));
    }

    /** Waits for the snapshot of a volume that has been replaced, and returns its name. */
    String awaitOffer(String volume) throws Exception {
        Callable<String> offer = () -> rest().get("/volumes")
                .path("items")
                .valueStream()
                .filter(one -> one.path("volume").asString().equals(volume)
                        && one.path("state").asString().equals("replaced"))
                .map(one -> one.at("/newest/name").asString())
                .findFirst()
                .orElse("");
        eventually(() -> assertThat(offer.call()).isNotEmpty());
        return offer.call();
    }

    /** Returns each release as {@code NAME CHART STATUS}, according to Helm on another machine. */
    List<String> helmList() throws IOException {
        return Json.MAPPER
                .readTree(site.helm("list", "--all-namespaces", "-o", "json"))
                .valueStream()
                .map(one ->
                        one.path("name").asString() + " " + one.path("chart").asString() + " "
                                + one.path("status").asString())
                .toList();
    }

    /** Sends a request to the guestbook, and returns its entries. A non-empty entry is added first. */
    String guestbook(String entry) throws Exception {
        return guestbook(site.virtualIp(), entry);
    }

    static String guestbook(String address, String entry) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + ":8080/cgi-bin/entries"))
                .timeout(Duration.ofSeconds(20));
        HttpResponse<String> response = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        (entry.isEmpty() ? request : request.POST(HttpRequest.BodyPublishers.ofString(entry))).build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /** Asserts that no request to the guestbook's page fails during the action. */
    void whileServing(Action action) throws Exception {
        RequestLoad load = new RequestLoad(site.virtualIp(), 8080, RequestLoad.BUSY_MACHINE);
        ListenOverflows overflows = new ListenOverflows(site, load);
        try (overflows;
                load) {
            action.run();
        }
        assertThat(load.requests()).isPositive();
        List<RequestLoad.Failure> failures = load.failures();
        if (!failures.isEmpty() && failures.stream().allMatch(RequestLoad.Failure::isConnectTimeout)) {
            // The web server has a backlog of nine, and its kernel drops further connections while it gets no CPU.
            int dropped = overflows.total();
            System.out.printf("Connection timeouts: %s. Overflows of the pods' backlogs: %d%n", failures, dropped);
            assertThat(failures).as("timeouts that a full backlog explains").hasSizeLessThanOrEqualTo(dropped);
        } else {
            assertThat(failures)
                    .as("failures among %d requests", load.requests())
                    .isEmpty();
        }
    }

    /** Returns the text of all files in a new support bundle, each preceded by its name. */
    String supportBundle() throws Exception {
        Path archive = site.lab().directory().resolve("support.zip");
        shell(0, "diag:support -y -o " + archive);
        StringBuilder text = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                text.append(entry.getName())
                        .append('\n')
                        .append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return text.toString();
    }
}
