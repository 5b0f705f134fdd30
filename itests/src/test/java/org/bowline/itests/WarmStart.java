package org.bowline.itests;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.bowline.base.file.AtomicFiles;
import org.jspecify.annotations.Nullable;

/**
 * A class data archive and a pre-populated Karaf cache, shared by all test agents. Together they halve the CPU time
 * needed for startup. Both are created on first use by cold-starting an agent.
 */
final class WarmStart {
    /**
     * This path is relative because the launcher splits JVM options at spaces, and the checkout's path may contain
     * spaces.
     */
    private static final Path ALL = Path.of("target", "warm");

    private static final String CLASSES = "classes.jsa";
    private static final String CACHE = "karaf";

    private static @Nullable Path recorded; // guarded by this class

    private WarmStart() {}

    /** Prepares an agent that has never run. Blocks while this or another JVM is creating the archive and the cache. */
    static void prepare(Agent agent) throws IOException {
        Path folder = recorded();
        Path data = Files.createDirectories(agent.base().resolve("data"));
        ExternalProgram.run("cp", "-Rp", folder.resolve(CACHE).toString(), data.toString());
        if (Files.exists(folder.resolve(CLASSES))) { // the JVM can crash while it writes one
            agent.withJvmOption("-XX:SharedArchiveFile=" + folder.resolve(CLASSES));
        }
    }

    private static synchronized Path recorded() throws IOException {
        if (recorded == null) {
            Path folder = ALL.resolve(productChecksum() + "-" + Runtime.version());
            try (FileChannel lock =
                    FileChannel.open(Path.of(ALL + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                if (Files.notExists(folder.resolve(CACHE))) {
                    AtomicFiles.deleteTree(ALL);
                    record(Files.createDirectories(folder));
                }
            }
            recorded = folder;
        }
        return recorded;
    }

    private static long productChecksum() throws IOException {
        CRC32 checksum = new CRC32();
        Path archive = Path.of(System.getProperty("bowline.archive"));
        try (InputStream in = new CheckedInputStream(Files.newInputStream(archive), checksum)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return checksum.getValue();
    }

    /** The agent first performs the most common test operations, so that their classes are included in the archive. */
    private static void record(Path folder) throws IOException {
        Path bases = TestAgents.fresh("cold");
        try (Site site = new Site(TestAgents.home(), bases)) {
            Agent leader = site.start(TestAgents.agent("alpha"));
            Path crashReport = folder.resolve("crash.log");
            Agent agent = site.add(TestAgents.agent("beta"))
                    .withJvmOption("-XX:ArchiveClassesAtExit=" + folder.resolve(CLASSES))
                    .withJvmOption("-XX:ErrorFile=" + crashReport)
                    .start();
            site.awaitReady();
            agent.rest().upload(RandomFile.write(bases.resolve("own"), 1000, new Random(1)), "own");
            leader.rest().upload(RandomFile.write(bases.resolve("other"), 1000, new Random(2)), "other");
            site.linkAll();
            leader.kill();
            try {
                agent.stop(); // writes the archive
            } catch (IOException e) {
                if (Files.notExists(crashReport)) {
                    throw e;
                }
                System.err.println("The tests will be slower, because there is no class archive: " + e.getMessage());
                Files.deleteIfExists(folder.resolve(CLASSES));
            }
            keep(agent.base().resolve("data"), folder);
        }
    }

    private static void keep(Path data, Path folder) throws IOException {
        if (Files.exists(folder.resolve(CLASSES))) {
            Files.setPosixFilePermissions(folder.resolve(CLASSES), PosixFilePermissions.fromString("r--r--r--"));
        }
        AtomicFiles.deleteTree(data.resolve(CACHE).resolve("instances")); // contains the path of the base directory
        Files.move(data.resolve(CACHE), folder.resolve(CACHE)); // done last, to mark the recording complete
    }
}
