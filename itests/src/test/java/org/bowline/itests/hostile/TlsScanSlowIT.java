package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Scans both of an agent's TLS ports with Debian's testssl.sh and sslscan. */
class TlsScanSlowIT {
    private static final Set<String> FINE = Set.of("OK", "INFO", "DEBUG");

    /** The testssl.sh findings that are intentional or caused by the scanner itself, each with its reason. */
    private static final Map<String, String> BY_DESIGN = Map.ofEntries(
            Map.entry("cert_chain_of_trust", "self-signed: trust comes from group membership, not from a CA"),
            Map.entry("cert_trust", "the certificate identifies a pinned key, not an address"),
            Map.entry("cert_subjectAltName", "the certificate identifies a key, and addresses may change"),
            Map.entry("cert_validityPeriod", "dates are ignored because clocks can be years off"),
            Map.entry("cert_revocation", "an unlinked host is disconnected immediately, without a CRL"),
            Map.entry("cert_serialNumberLen", "only one certificate is issued per key"),
            Map.entry("DNS_CAArecord", "no DNS in an airgap"),
            Map.entry("HSTS", "browsers ignore it for addresses; no content is served over HTTP"),
            Map.entry("sessionresumption_ticket", "the agent may hang up before a ticket is sent"),
            Map.entry("optimal_proto", "the agent may hang up early, which OpenSSL treats as a failure"),
            Map.entry("engine_problem", "about the scanner's own OpenSSL"));

    @AutoClose
    private static Site site;

    private static Agent agent;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.site("scan");
        agent = site.start(TestAgents.agent("alpha")).awaitReady();
    }

    @Test
    void testsslFindsNothingAboveInformationalOnTheUiPort() throws Exception {
        assertThat(testssl(agent.files().ui())).isEmpty();
    }

    @Test
    void testsslFindsNothingAboveInformationalOnTheTransport() throws Exception {
        assertThat(testssl(agent.files().tls())).isEmpty();
    }

    @Test
    void sslscanFindsOnlyTls13WithAeadOnBothPorts() throws Exception {
        for (int port : List.of(agent.files().ui(), agent.files().tls())) {
            Path output = run("sslscan", "--no-colour", "127.0.0.1:" + port);
            List<String> lines = Files.readAllLines(output);
            assertThat(lines)
                    .as(output.toString())
                    .contains("TLSv1.3   enabled")
                    .filteredOn(line -> line.matches("(SSL|TLS)v[0-9.]+ +enabled"))
                    .containsExactly("TLSv1.3   enabled");
            assertThat(lines)
                    .filteredOn(line -> line.matches("(Preferred|Accepted) .*"))
                    .hasSizeBetween(2, 3)
                    .allMatch(line -> line.matches(".* TLSv1\\.3 .* TLS_(AES|CHACHA20)_.*"));
            assertThat(lines)
                    .contains("Session renegotiation not supported")
                    .contains("TLSv1.3 not vulnerable to heartbleed");
        }
    }

    /** The findings that indicate a problem, by ID. */
    private static Map<String, String> testssl(int port) throws Exception {
        Path json = Files.createTempDirectory("testssl").resolve("found.json");
        run(
                "testssl",
                List.of("--protocols", "--std", "--server-preference", "--pfs"),
                List.of("--server-defaults", "--headers", "--vulnerable"),
                List.of("--quiet", "--color", "0", "--warnings", "off"),
                List.of("--jsonfile", json.toString(), "127.0.0.1:" + port));
        Map<String, String> found = new TreeMap<>();
        Map<String, String> all = new TreeMap<>();
        for (JsonNode finding : Json.MAPPER.readTree(json.toFile())) {
            String id = finding.path("id").asString().replaceFirst(" .*", "");
            String severity = finding.path("severity").asString();
            String text = severity + ": " + finding.path("finding").asString();
            all.put(id, text);
            if (!FINE.contains(severity) && !BY_DESIGN.containsKey(id)) {
                found.put(id, text);
            }
        }
        assertThat(all).as("all findings").containsEntry("TLS1_3", "OK: offered with final");
        assertThat(all).containsKeys("TLS1_2", "heartbleed", "secure_client_renego", "LUCKY13");
        return found;
    }

    @SafeVarargs
    private static Path run(String tool, List<String>... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        for (List<String> some : arguments) {
            command.addAll(some);
        }
        return run(tool, command.toArray(String[]::new));
    }

    /** Runs a Debian tool and returns its output. The test fails if the tool is not installed. */
    private static Path run(String tool, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(tool));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(tool, ".txt");
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new AssertionError("install Debian's testssl.sh and sslscan: no " + tool, e);
        }
        if (!process.waitFor(20, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IOException(tool + " did not exit within 20 min; see " + output);
        }
        return output;
    }
}
