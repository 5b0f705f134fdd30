package org.bowline.identity;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Component;

/** Checks that a backup has the certificate and the private key of its host. */
@Component
public final class IdentityBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        Path file = data.resolve("identity").resolve(DiskIdentity.KEY);
        HostId found =
                new StateFile(file).read(DiskIdentity::idOf).orElseThrow(() -> new IOException(file + " is missing"));
        if (!found.equals(host)) {
            throw new IOException(file + " is the key of host " + found + ", not of " + host);
        }
    }
}
