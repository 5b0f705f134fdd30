package org.bowline.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.bowline.base.file.StateFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directory {@code data/identity}, which only its owner may access. */
public final class IdentityFolder {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityFolder.class);
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private IdentityFolder() {}

    /**
     * Returns a file in the identity directory. Creates the directory if necessary, with owner-only permissions.
     *
     * @param data the agent's data directory
     */
    public static StateFile file(Path data, String name) throws IOException {
        Path folder = data.resolve("identity");
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        }
        if (!OWNER_ONLY.containsAll(Files.getPosixFilePermissions(folder))) {
            Files.setPosixFilePermissions(folder, OWNER_ONLY);
            LOG.warn("{} was accessible to other users; access is now restricted to its owner", folder);
        }
        return new StateFile(folder.resolve(name));
    }
}
