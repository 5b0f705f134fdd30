package org.bowline.cluster.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.osgi.service.component.annotations.Component;

/** The state of this host in a backup, without its role: a restored host runs nothing yet. */
@Component
public final class ClusterBackupPart implements BackupPart {
    /** Tells {@link RoleReconciler} that the data of the role is gone. */
    static final String RESTORED = "restored";

    @Override
    public String directory() {
        return "cluster";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/") && !path.equals("role") && !path.equals(RESTORED);
    }

    @Override
    public void write(Path directory, Archive archive) throws IOException {
        archive.copy("");
        archive.add(RESTORED, new byte[0]); // for a backup that is unpacked by hand
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        Files.createFile(Files.createDirectories(directory).resolve(RESTORED));
    }
}
