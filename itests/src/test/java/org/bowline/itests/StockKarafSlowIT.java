package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Installs the {@code bowline} feature into Apache Karaf's own distribution, following the documentation. */
class StockKarafSlowIT {
    @Test
    void theFeatureMakesKarafAHostOfAGroup() throws Exception {
        Path karaf = unpackKaraf();
        Agent guest = new Agent(TestAgents.home(), karaf.resolve("bowline"), TestAgents.agent("karaf"));
        Process process = start(karaf);
        try (Site site = TestAgents.started("stock-leader", "alpha")) {
            await("Bowline in " + karaf)
                    .atMost(Duration.ofMinutes(5))
                    .ignoreExceptions()
                    .until(() -> guest.rest().get("/hosts").path("ready").asBoolean());
            Agent leader = site.agents().get(0);
            String digest = leader.rest()
                    .upload(Files.writeString(karaf.resolve("note"), "hello"), "note")
                    .path("digest")
                    .asString();

            Shell.Outcome joined = Shell.run(guest, Site.token(leader), "link:join", "-y");

            assertThat(joined.exitCode()).as(joined.errors()).isZero();
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(Site.digestOf(guest, digest)).isEqualTo(digest));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(leader.rest().get("/hosts").findValues("health"))
                            .hasSize(2)
                            .allMatch(health -> health.path("state").asString().equals("healthy")));
            assertThat(karaf.resolve("bowline/data/identity/host.key")).exists();
            assertThat(karaf.resolve("console.log")).content().doesNotContain("Exception");
            assertThat(Shell.run(guest, "", "update:status").errors())
                    .isNotEmpty()
                    .doesNotContain("Exception");
            assertKarafsCommandsDoNotThrow(leader);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    /** Runs the commands in the packaged agent without a terminal, as a script would. */
    private static void assertKarafsCommandsDoNotThrow(Agent agent) throws IOException, InterruptedException {
        assertThat(Shell.run(agent, "", "help").output()).contains("host:list").doesNotContain("bundle:list");
        assertThat(Shell.run(agent, "", "help", "--all").output()).contains("host:list", "bundle:list");
        assertThat(Shell.run(agent, "", "help", "host:list").output()).contains("--columns");
        for (String command : List.of("ls", "history", "scr:info", "break", "continue")) {
            Shell.Outcome refused = Shell.run(agent, "", command);
            assertThat(refused.exitCode()).as(command).isEqualTo(2);
            assertThat(refused.errors()).doesNotContain("Exception");
        }
        assertThat(Shell.run(agent, "", "throw oh")).isEqualTo(new Shell.Outcome(1, "", "oh\n"));
        assertThat(Shell.run(agent, "", "each [1 2] { echo $it; break }")).isEqualTo(new Shell.Outcome(0, "1\n", ""));
    }

    /** Unpacks Karaf and prepares it for Java 25. The packaged agent's repository becomes its only repository. */
    private static Path unpackKaraf() throws IOException {
        Path karaf = TestAgents.fresh("karaf");
        ExternalProgram.run(
                "tar", "-xzf", "target/apache-karaf.tar.gz", "--strip-components=1", "-C", karaf.toString());
        Path startup = karaf.resolve("etc/startup.properties");
        Files.writeString(startup, Files.readString(startup).replaceAll(".*eventadmin.*\n", ""));
        for (String file : List.of("config.properties", "org.apache.karaf.features.xml")) {
            Path copy = karaf.resolve("etc").resolve(file);
            Files.copy(TestAgents.home().resolve("etc").resolve(file), copy, StandardCopyOption.REPLACE_EXISTING);
        }
        Path features = karaf.resolve("etc/org.apache.karaf.features.cfg");
        String repository = "mvn:org.bowline/bowline-features/" + TestAgents.product() + "/xml/features";
        Files.writeString(
                features,
                Files.readString(features).replaceFirst("(?m)^featuresRepositories = ", "$0" + repository + ", "));
        append(
                karaf,
                "org.apache.karaf.features.cfg",
                "featuresBoot = framework, log, eventadmin, shell, bundle, bowline");
        append(
                karaf,
                "org.ops4j.pax.url.mvn.cfg",
                "org.ops4j.pax.url.mvn.localRepository = " + karaf.resolve("repository"));
        append(
                karaf,
                "org.ops4j.pax.url.mvn.cfg",
                "org.ops4j.pax.url.mvn.repositories = file:" + TestAgents.home().resolve("system") + "@id=bowline");
        append(karaf, "custom.properties", "org.apache.felix.http.enable = false");
        return karaf;
    }

    private static void append(Path karaf, String file, String line) throws IOException {
        Files.writeString(karaf.resolve("etc").resolve(file), "\n" + line + "\n", StandardOpenOption.APPEND);
    }

    /** Starts Karaf, and leaves its console open. */
    private static Process start(Path karaf) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(karaf.resolve("bin/karaf").toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put(
                        "JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx384m -Djava.util.concurrent.ForkJoinPool.common.parallelism=16");
        return builder.redirectErrorStream(true)
                .redirectOutput(Redirect.to(karaf.resolve("console.log").toFile()))
                .start();
    }
}
