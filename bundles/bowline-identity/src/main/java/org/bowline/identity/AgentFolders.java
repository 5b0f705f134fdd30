package org.bowline.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.osgi.framework.BundleContext;

/**
 * Where this agent's files lie, as the launcher says.
 *
 * @param base the agent's own folder
 * @param etc holds the one file a person edits
 * @param data holds all state
 */
public record AgentFolders(Path base, Path etc, Path data) {
    /**
     * Reads {@code bowline.base}, {@code bowline.etc} and {@code bowline.data}. A Karaf without the launcher has none
     * of them: there the base is the folder {@code bowline} in Karaf's own.
     *
     * @throws IOException if the folder for the state cannot be made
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
        if (context.getProperty("bowline.base") == null) { // the launcher's umask does not protect bowline.yaml
            Files.createDirectories(base);
            Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwx------"));
        }
        return new AgentFolders(base, property(context, "bowline.etc", base.resolve("etc")), data);
    }

    private static Path property(BundleContext context, String name, Path otherwise) {
        String value = context.getProperty(name);
        return (value == null || value.isBlank() ? otherwise : Path.of(value))
                .toAbsolutePath()
                .normalize();
    }
}
