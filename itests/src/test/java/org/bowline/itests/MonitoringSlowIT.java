package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What an operator uses to watch three linked hosts. The tests run in order. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringSlowIT {
    private static final Path DOCS = Path.of("../docs");

    @TempDir
    private static Path files;

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent beta;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("monitoring");
        leader = site.start(TestAgents.agent("alpha"));
        beta = site.start(TestAgents.agent("beta"));
        site.start(TestAgents.agent("gamma"));
        site.awaitReady();
        site.linkAll();
    }

    private static String scrape(Agent agent) throws IOException {
        return agent.rest().get("/metrics").asText();
    }

    private static double metric(Agent agent, String series) throws IOException {
        return scrape(agent)
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static void promtool(Path input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("promtool", "check"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectInput(input.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    @Order(1)
    void metricsFollowAnUploadAndPromtoolAcceptsThem() throws Exception {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);

        leader.rest().upload(Files.write(files.resolve("random.bin"), bytes), "random.bin");

        await().atMost(Site.SOON).untilAsserted(() -> {
            assertThat(metric(beta, "bowline_content_held_bytes")).isEqualTo(bytes.length);
            assertThat(metric(beta, "bowline_content_received_bytes_total")).isGreaterThanOrEqualTo(bytes.length);
            assertThat(metric(leader, "bowline_content_sent_bytes_total")).isGreaterThanOrEqualTo(bytes.length);
            assertThat(metric(leader, "bowline_hosts{state=\"healthy\"}")).isEqualTo(3);
        });
        assertThat(metric(leader, "bowline_raft_is_leader")).isOne();
        assertThat(metric(beta, "bowline_raft_is_leader")).isZero();
        promtool(Files.writeString(files.resolve("scrape"), scrape(leader)), "metrics");
        Path rules = DOCS.resolve("prometheus-alerts.yaml");
        promtool(rules, "rules", rules.toString());
    }
}
