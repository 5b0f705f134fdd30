package org.bowline.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.osgi.framework.BundleContext;

/**
 * The agent's directories, as set by the launcher.
 *
 * @param base the base directory
 * @param etc the directory that contains {@code bowline.yaml}
 * @param data the directory that contains all state
 */
public record AgentFolders(Path base, Path etc, Path data) {
    /**
     * Reads the properties {@code bowline.base}, {@code bowline.etc} and {@code bowline.data}. In a stock Karaf
     * installation these are not set, and the base directory defaults to the {@code bowline} subdirectory of Karaf's
     * own base directory.
     *
     * @throws IOException if the data directory cannot be created
     */
    public static AgentFolders of(BundleContext context) throws IOException {
        Path base = property(
                context,
                "bowline.base",
                property(context, "karaf.base", Path.of("")).resolve("bowline"));
        Path data = property(context, "bowline.data", base.resolve("data"));
        if (!Files.isDirectory(data)) {
            Files.createDirectories(data);
            Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        }
        if (context.getProperty("bowline.base") == null) { // the launcher's umask is not protecting bowline.yaml
            Files.createDirectories(base);
            Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwx------"));
        }
        return new AgentFolders(base, property(context, "bowline.etc", base.resolve("etc")), data);
    }

    private static Path property(BundleContext context, String name, Path fallback) {
        String value = context.getProperty(name);
        return (value == null || value.isBlank() ? fallback : Path.of(value))
                .toAbsolutePath()
                .normalize();
    }
}
