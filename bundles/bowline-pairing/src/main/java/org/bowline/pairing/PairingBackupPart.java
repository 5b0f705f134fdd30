package org.bowline.pairing;

import org.bowline.api.identity.BackupPart;
import org.osgi.service.component.annotations.Component;

/** Includes the pairing state in backups. */
@Component
public final class PairingBackupPart implements BackupPart {
    @Override
    public String directory() {
        return "pairing";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/");
    }
}
