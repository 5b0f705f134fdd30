package org.bowline.settings.state;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.osgi.service.component.annotations.Component;

/** Checks the host's own settings in a backup. */
@Component
public final class SettingsBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        new StateFile(data.resolve("settings/host.json"))
                .read(bytes -> Json.MAPPER.readValue(bytes, HostSettingStore.Content.class));
    }
}
