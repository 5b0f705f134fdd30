package org.bowline.audit;

import org.bowline.api.identity.BackupPart;
import org.osgi.service.component.annotations.Component;

/** Includes the audit log in backups. */
@Component
public final class AuditBackupPart implements BackupPart {
    @Override
    public String directory() {
        return "audit";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/");
    }

    @Override
    public long maxSize(String path) {
        return path.endsWith(".jsonl") ? LARGE_FILE : SMALL_FILE;
    }
}
