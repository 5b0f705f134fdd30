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
 * The classes of this JVM, kept ready to map: a start with them takes two thirds of the time. The JVM would write the
 * file by itself whenever it ends ({@code -XX:ArchiveClassesAtExit}), also where the next one is waited for, so it only
 * notes what belongs in there ({@code -XX:+RecordDynamicDumpInfo}, <a href="https://openjdk.org/jeps/350">JEP 350</a>).
 */
record ClassArchive(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(ClassArchive.class);
    private static final String COMMANDS = "com.sun.management:type=DiagnosticCommand";

    /**
     * Writes the file if it is not there. Nothing else runs in this JVM meanwhile, for some seconds. Without the file
     * the next start takes longer, that is all.
     */
    void write() {
        if (Files.exists(file)) {
            return;
        }
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            String[] command = {"dynamic_dump", '"' + part.toString() + '"'};
            Object answer = ManagementFactory.getPlatformMBeanServer()
                    .invoke(new ObjectName(COMMANDS), "vmCds", new Object[] {command}, new String[] {
                        String[].class.getName()
                    });
            if (Files.exists(part)) {
                // the JVM made it read-only, which binds everybody but root
                AtomicFiles.force(part); // a JVM does not start with one that a power cut tore

                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                LOG.info("This JVM keeps no classes for the next start: {}", answer);
            }
        } catch (JMException | IOException e) {
            LOG.info("This JVM keeps no classes for the next start", e);
        }
    }
}
