package org.bowline.identity.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Component;

/** Checks each {@link StoredChoice} in a backup. */
@Component
public final class ChoicesBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        read(data, "name", ConfiguredHost::checkName);
        read(data, "address", AddressOrder::check);
        read(data, "transport", any -> {});
        read(data, "join-token", any -> {});
    }

    private static void read(Path data, String name, Consumer<String> check) throws IOException {
        new StateFile(data.resolve("identity").resolve(name)).read(bytes -> StoredChoice.parse(bytes, check));
    }
}
