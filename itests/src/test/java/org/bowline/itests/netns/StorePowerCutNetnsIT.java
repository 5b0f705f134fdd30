package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.RandomFile;
import org.bowline.itests.Site;
import org.bowline.itests.TestAgents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps an agent's store on its own small ext4 disk, and cuts that disk's power, which loses all unflushed writes. The
 * agent has no other host to repair from. {@code -Dkill.cuts} and {@code -Dkill.seed} set the number of rounds and the
 * seed.
 */
class StorePowerCutNetnsIT {
    private static final int ROUNDS = Integer.getInteger("kill.cuts", 1);
    private static final long SEED = Long.getLong("kill.seed", System.nanoTime());
    private static final int SIZE = 20 << 20; // bytes

    /**
     * Waits until a new pack has the given size (or an old one is gone), stops the agent, and calls EXT4_IOC_SHUTDOWN
     * with EXT4_GOING_FLAGS_NOLOGFLUSH. A JVM could neither react quickly enough nor make that call.
     */
    private static final String CUT = """
            my ($pid, $packs, $bytes) = @ARGV;
            my %old = map { $_ => 1 } glob "$packs/*.pack";
            open(my $disk, '<', $packs) or die $!;
            alarm 300;
            close STDOUT;
            select(undef, undef, undef, 0.002)
                until !$bytes or grep({ !-e $_ } keys %old) or grep { !$old{$_} and (-s $_) >= $bytes } glob "$packs/*.pack";
            kill 'STOP', $pid;
            ioctl($disk, 0x8004587D, my $flags = pack('L', 2)) or die $!;
            """;

    @TempDir
    Path files;

    private final Random random = new Random(SEED);
    private Agent agent;
    private String disk;

    @Test
    void acknowledgedContentSurvivesPowerCutsDuringUploadsAndCompaction() throws Exception {
        System.out.println("-Dkill.seed=" + SEED);
        disk = files.resolve("disk").toString();
        ExternalProgram.run("mkfs.ext4", "-q", "-m0", "-b4096", disk, "160M");
        try (Site site = TestAgents.site("store-power-cuts")) {
            agent = site.add(TestAgents.agent("alpha")).withJvmOption(TestAgents.FAST_CIPHERS);
            String mount = "mount -o loop '%s' '%s' && exec \"$@\""
                    .formatted(disk, Files.createDirectories(agent.base().resolve("data/store")));
            agent.inside("unshare", "--mount", "sh", "-c", mount, "sh").start().awaitReady();
            for (int round = 0; round < ROUNDS; round++) {
                round();
            }
        }
    }

    private void round() throws Exception {
        String removed = upload();
        String kept = upload(); // in the same pack
        Files.writeString(store().resolve("unflushed"), "lost");
        restartAfter(cutAt(0), () -> "");
        assertThat(store().resolve("unflushed").toFile().length()).isZero();
        assertIntact(removed);
        assertIntact(kept);

        // Leave space only for the chunks that the compaction has to copy.
        long filler = store().toFile().getUsableSpace() - SIZE - (4 << 20);
        ExternalProgram.run(
                "fallocate",
                "-l",
                Long.toString(filler),
                store().resolve("filler").toString());
        AtomicFiles.force(store().resolve("filler"));
        Process cut = cutAt(1 + random.nextInt(SIZE * 5 / 4));
        restartAfter(cut, () -> agent.rest().delete("/content/" + removed));
        Site.await("the compaction has finished", Site.TIMEOUT, () -> stored() < SIZE * 6 / 5);
        assertIntact(kept);
        Files.delete(store().resolve("filler"));

        agent.stop(); // the next upload starts a new pack
        restart();
        restartAfter(cutAt(1 + random.nextInt(SIZE / 2)), this::upload);
        assertIntact(kept);
        for (String digest : agent.rest().get("/content").findValuesAsString("digest")) {
            assertIntact(digest);
            agent.rest().delete("/content/" + digest);
        }
        for (String upload : agent.rest().get("/uploads").findValuesAsString("id")) {
            agent.rest().delete("/uploads/" + upload);
        }
        Site.await("the store is empty", Site.TIMEOUT, () -> stored() == 0);
    }

    private String upload() throws IOException {
        return agent.rest()
                .upload(RandomFile.write(files.resolve("file"), SIZE, random), "file")
                .required("digest")
                .asString();
    }

    private void assertIntact(String digest) throws IOException {
        assertThat(Site.digestOf(agent, digest)).isEqualTo(digest);
    }

    private Path store() throws IOException {
        return Path.of("/proc/" + agent.pid() + "/root" + agent.base().toAbsolutePath(), "data/store");
    }

    private long stored() throws IOException {
        return Stream.of(store().resolve("packs").toFile().listFiles())
                .mapToLong(File::length)
                .sum();
    }

    private Process cutAt(int bytes) throws IOException {
        Process cut = new ProcessBuilder(
                        "perl",
                        "-e",
                        CUT,
                        Long.toString(agent.pid()),
                        store().resolve("packs").toString(),
                        Integer.toString(bytes))
                .start();
        cut.getInputStream().readAllBytes(); // waits until the script is watching
        return cut;
    }

    /** @param request triggers the power cut, so it may never get a response */
    private void restartAfter(Process cut, Callable<Object> request) throws Exception {
        Thread client = new Thread(new FutureTask<>(request));
        client.start();
        assertThat(cut.getErrorStream()).hasContent("");
        assertThat(cut.waitFor()).isZero();
        agent.kill();
        client.join();
        restart();
    }

    private void restart() throws IOException {
        Site.await(
                "the disk is unmounted",
                Site.TIMEOUT,
                () -> ExternalProgram.run("losetup", "-j", disk).isBlank());
        agent.start().awaitReady();
    }
}
