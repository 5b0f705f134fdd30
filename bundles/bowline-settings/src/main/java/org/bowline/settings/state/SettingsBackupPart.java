package org.bowline.settings.state;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.osgi.service.component.annotations.Component;

/** Adds host-local settings and the record of applied settings to backups. */
@Component
public final class SettingsBackupPart implements BackupPart {
    @Override
    public String directory() {
        return "settings";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/");
    }

    @Override
    public long maxSize(String path) {
        return path.equals("files.json") ? LARGE_FILE : SMALL_FILE;
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        new StateFile(directory.resolve("host.json")).read(bytes -> Json.read(bytes, HostSettingStore.Content.class));
    }
}
