package org.bowline.cluster.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.osgi.service.component.annotations.Component;

/** Backs up this host's cluster state. The role is excluded, because nothing is running on a restored host yet. */
@Component
public final class ClusterBackupPart implements BackupPart {
    /** A marker file that tells {@link RoleReconciler} that the host was restored without the role's data. */
    static final String RESTORED = "restored";

    /** See {@link Clusters#DISCARD_SECRET}. */
    static final String DISCARD_SECRET =
            Path.of(Clusters.DISCARD_SECRET).getFileName().toString();

    @Override
    public String directory() {
        return "cluster";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/") && !List.of("role", RESTORED, DISCARD_SECRET).contains(path);
    }

    @Override
    public void write(Path directory, Archive archive) throws IOException {
        archive.copy("");
        archive.add(RESTORED, new byte[0]); // in case the backup is unpacked manually
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        Files.createFile(Files.createDirectories(directory).resolve(RESTORED));
    }
}
