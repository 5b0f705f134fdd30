package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.Test;

/**
 * Checks that the operating system's programs pick up the group's settings. The agent changes the running system, but
 * works on copies of the system directories in a mount namespace.
 */
class SystemNetnsIT {
    /**
     * Copies the directories that settings write to, starts a chronyd that does not adjust the clock, then runs the
     * agent.
     */
    private static final String OWN_FOLDERS = """
            copy=$1
            shift
            for folder in /etc /usr/local/share; do
                mkdir -p "$copy$folder"
                cp -a "$folder/." "$copy$folder"
                mount --bind "$copy$folder" "$folder"
            done
            chronyd -x
            exec "$@"
            """;

    @Test
    void theSystemUsesTheGroupsCertificatesAndTimeServers() throws Exception {
        String certificate = output("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
                + " -subj /CN=site-authority -keyout /dev/null");
        Path copy = TestAgents.fresh("system-copy");
        try (Site site = TestAgents.site("system")) {
            Agent agent = site.add(TestAgents.agent("alpha").with("system: {apply: true}"))
                    .inside("unshare", "--mount", "sh", "-ec", OWN_FOLDERS, "sh", copy.toString())
                    .start()
                    .awaitReady();

            set(agent, "bowline.certificates", "pem", certificate);
            set(agent, "bowline.ntp", "servers", "192.0.2.7");

            awaitApplied(agent, "bowline.certificates");
            awaitApplied(agent, "bowline.ntp");
            String body = certificate.lines().skip(1).findFirst().orElseThrow();
            String bundle = "etc/ssl/certs/ca-certificates.crt";
            assertThat(Files.readString(copy.resolve(bundle))).contains(body);
            assertThat(Files.readString(Path.of("/", bundle))).doesNotContain(body);
            assertThat(output("chronyc -n sources")).contains("192.0.2.7");
        } finally {
            output("chronyc shutdown");
        }
    }

    private static void set(Agent agent, String pid, String field, String to) throws IOException {
        Rest.Response response = agent.rest().change("/config/" + pid, "*", Map.of("values", Map.of(field, to)));
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
    }

    private static void awaitApplied(Agent agent, String pid) throws IOException {
        Site.await(pid + " is applied", Site.TIMEOUT, () -> {
            var host = agent.rest().get("/config/" + pid).at("/hosts/0");
            if (host.path("state").asString().equals("failed")) {
                throw new IOException(host.toString());
            }
            return host.path("state").asString().equals("applied");
        });
    }

    private static String output(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command.split(" "))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command, printed).isZero();
        return printed;
    }
}
