package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs an agent as a dedicated user that cannot write to the installation directory. */
class DamagedFilesSlowIT {
    private static final String NOBODY = "65534";
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rw-------");
    private static final String[] AS_NOBODY = {"setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"};

    /** Simulates a disk that lost flushed writes, as well as files left over from running the agent as root. */
    @Test
    void anAgentStartsWithDamagedFilesAndReportsTheOneItNeeds() throws Exception {
        try (Site site = TestAgents.site("start")) {
            Agent agent = site.add(TestAgents.agent("alpha"));
            if (Files.getAttribute(agent.base(), "unix:uid").equals(0) && isReadableByUserNobody()) {
                runAsUserNobody(agent);
            }
            agent.start().awaitReady();
            Site.await("healthy", Site.TIMEOUT, () -> health(agent).equals("healthy"));
            String id = agent.rest().get("/hosts").at("/items/0/id").asString();
            agent.kill();

            Path data = agent.base().resolve("data");
            Path key = data.resolve("identity/host.key");
            byte[] whole = Files.readAllBytes(key);
            empty(key, Path.of(key + ".copy"));
            empty(data.resolve("group/current"), keyStore(data));
            makeUnreadable(data.resolve("identity/members.json"));
            agent.start();
            Site.await(
                    "the health reason names the key file",
                    Site.TIMEOUT,
                    () -> reason(agent).contains(key.toString()));
            Shell.Outcome result = Shell.run(agent, "", "link:status");

            assertThat(result.exitCode()).isEqualTo(7);
            assertThat(result.errors()).contains(key.toString());
            assertThat(agent.base().resolve("log/console.log")).content().contains(key + " is");
            assertThat(agent.base().resolve("log/bowline.log")).content().contains(key + " is");

            Files.write(key, whole);
            agent.awaitReady();

            assertThat(agent.rest().get("/hosts").at("/items/0/id").asString()).isEqualTo(id);
            Site.await("healthy again", Site.TIMEOUT, () -> health(agent).equals("healthy"));
        }
    }

    /** If only root can access the checkout's directory, the agent runs as root. */
    private static boolean isReadableByUserNobody() throws Exception {
        List<String> look = new ArrayList<>(List.of(AS_NOBODY));
        look.addAll(List.of(
                "test", "-x", TestAgents.home().resolve("bin/bowline-agent").toString()));
        return new ProcessBuilder(look).start().waitFor() == 0;
    }

    private static void runAsUserNobody(Agent agent) throws Exception {
        Files.createDirectories(agent.base().resolve("log"));
        String folder = String.valueOf(agent.base().getParent());
        Process given = new ProcessBuilder("chown", "-R", NOBODY, folder).start();
        assertThat(given.waitFor()).isZero();
        agent.inside(AS_NOBODY);
    }

    private static void empty(Path... files) throws IOException {
        for (Path file : files) {
            Files.write(file, new byte[0]);
        }
    }

    /** If this test runs as root, the agent's user cannot read the file afterwards. */
    private static void makeUnreadable(Path file) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Files.delete(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER));
        Files.write(file, whole);
    }

    private static Path keyStore(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("ui"))) {
            return files.filter(file -> file.toString().endsWith(".p12"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String health(Agent agent) throws IOException {
        return agent.rest().get("/hosts").at("/items/0/health/state").asString();
    }

    private static String reason(Agent agent) {
        try {
            return agent.rest().get("/health").path("reason").asString();
        } catch (IOException e) {
            return ""; // not listening yet
        }
    }
}
