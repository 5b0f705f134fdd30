package org.bowline.installer;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import javax.management.JMException;
import javax.management.ObjectName;
import org.bowline.base.file.AtomicFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A class data sharing archive, which reduces the startup time by a third. With {@code -XX:ArchiveClassesAtExit}, the
 * JVM would write the archive on every exit and delay restarts. Instead, the JVM only records the loaded classes
 * ({@code -XX:+RecordDynamicDumpInfo}, <a href="https://openjdk.org/jeps/350">JEP 350</a>), and this class writes the
 * archive.
 */
record ClassArchive(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(ClassArchive.class);
    private static final String COMMANDS = "com.sun.management:type=DiagnosticCommand";

    /**
     * Writes the archive if it does not exist yet, which pauses the whole JVM for a few seconds. A failure only makes
     * the next startup slower.
     */
    void write() {
        if (Files.exists(file)) {
            return;
        }
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            String[] command = {"dynamic_dump", '"' + part.toString() + '"'};
            Object result = ManagementFactory.getPlatformMBeanServer()
                    .invoke(new ObjectName(COMMANDS), "vmCds", new Object[] {command}, new String[] {
                        String[].class.getName()
                    });
            if (Files.exists(part)) {
                // the JVM creates the file read-only, so only root could open it for writing
                AtomicFiles.force(part); // a JVM cannot start with an archive truncated by a power failure

                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                LOG.info("Could not write the class data sharing archive: {}", result);
            }
        } catch (JMException | IOException e) {
            LOG.info("Could not write the class data sharing archive", e);
        }
    }
}
