package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Kills one host while an upload is relayed along the chain: the leader, a relaying host, or the last host. Afterwards
 * every host must have all accepted uploads, and every item in the catalog must be complete.
 *
 * <p>Use {@code -Dchain.kills=30} for more kills, and {@code -Dchain.seed=7} for a different sequence.
 */
class ChainKillLongIT {
    private static final int KILLS = Integer.getInteger("chain.kills", 6);
    private static final long SEED = Long.getLong("chain.seed", 1);
    private static final int SIZE = 24 << 20; // bytes; large enough to be relayed while the upload is still running

    @TempDir
    Path files;

    @Test
    void acceptedUploadsReachAllHostsWhicheverHostIsKilled() throws Exception {
        Random random = new Random(SEED);
        try (Site site = TestAgents.site("chain-kills")) {
            for (String name : List.of("alpha", "beta", "gamma", "delta")) {
                site.start(TestAgents.agent(name));
            }
            site.awaitReady();
            site.linkAll();
            for (int round = 0; round < KILLS; round++) {
                Agent killed = site.agents().get(random.nextInt(site.agents().size()));
                Agent watched = site.agents().get(random.nextInt(site.agents().size()));
                int bytes = random.nextInt(SIZE);
                Path file = RandomFile.write(files.resolve("file"), SIZE, random);

                Optional<String> accepted = uploadAndKill(site, file, killed, watched, bytes);

                System.out.printf(
                        "seed %d, round %d: %s died when %s had %d bytes; accepted: %s%n",
                        SEED, round, killed.name(), watched.name(), bytes, accepted.isPresent());
                assertCompleteOnAllHosts(site, accepted);
                clear(site);
            }
        }
    }

    /** Returns the digest if the leader accepted the upload. */
    private static Optional<String> uploadAndKill(Site site, Path file, Agent killed, Agent watched, int bytes)
            throws Exception {
        FutureTask<Optional<String>> upload =
                new FutureTask<>(() -> upload(site.agents().get(0), file));
        new Thread(upload).start();
        Site.await(watched.name() + " has " + bytes + " bytes", Site.TIMEOUT, () -> stored(watched) >= bytes);
        killed.kill();
        Optional<String> accepted = upload.get();
        killed.start().awaitReady();
        return accepted;
    }

    private static Optional<String> upload(Agent leader, Path file) {
        try {
            return Optional.of(leader.rest().upload(file, "file").path("digest").asString());
        } catch (IOException e) {
            return Optional.empty(); // the leader was killed
        }
    }

    private static long stored(Agent agent) {
        return size(agent.base().resolve("data/store/packs").toFile());
    }

    /** Tolerates files being created and deleted concurrently. */
    private static long size(File file) {
        return file.isFile()
                ? file.length()
                : Stream.ofNullable(file.listFiles())
                        .flatMap(Stream::of)
                        .mapToLong(ChainKillLongIT::size)
                        .sum();
    }

    private static void assertCompleteOnAllHosts(Site site, Optional<String> accepted) throws IOException {
        List<String> listed =
                site.agents().get(0).rest().get("/content").path("items").findValuesAsString("digest");
        assertThat(listed).containsAll(accepted.stream().toList());
        site.awaitSynced();
        for (Agent agent : site.agents()) {
            for (String digest : listed) {
                assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
            }
        }
    }

    /** Deletes all content and waits until the stores are empty. Chunks of failed uploads linger for a minute. */
    private static void clear(Site site) throws IOException {
        Rest leader = site.agents().get(0).rest();
        for (JsonNode upload : leader.get("/uploads").path("items")) {
            leader.delete("/uploads/" + upload.path("id").asString());
        }
        for (JsonNode item : leader.get("/content").path("items")) {
            leader.delete("/content/" + item.path("digest").asString());
        }
        for (Agent agent : site.agents()) {
            Site.await(agent.name() + " has freed its disk", Site.TIMEOUT, () -> stored(agent) == 0);
        }
    }
}
