package org.bowline.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.identity.host.ChoiceFiles;
import org.osgi.service.component.annotations.Component;

/** Adds the host key and the stored overrides, such as the host name, to backups. */
@Component
public final class IdentityBackupPart implements BackupPart {
    @Override
    public String directory() {
        return "identity";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/") && !path.equals("renew"); // restoring the renewal marker would delete the key
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        Path file = directory.resolve(DiskIdentity.KEY);
        HostId found =
                new StateFile(file).read(DiskIdentity::idOf).orElseThrow(() -> new IOException(file + " is missing"));
        if (!found.equals(host)) {
            throw new IOException(file + " belongs to host " + found + ", not to " + host);
        }
        ChoiceFiles.check(directory);
        // The key file is never rewritten, so its redundant copy must be created here.
        Files.copy(file, directory.resolve(DiskIdentity.KEY + ".copy"));
    }
}
