package org.bowline.rest.auth;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.spi.rest.ApiJson;
import org.osgi.service.component.annotations.Component;

/** Checks the users and API tokens in a backup. A host that started with damaged ones would lock its admins out. */
@Component
public final class UsersBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        Path directory = data.resolve("ui");
        new StateFile(directory.resolve("users.json"))
                .read(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, User[].class)));
        new StateFile(directory.resolve("tokens.json"))
                .read(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, ApiTokens.ApiToken[].class)));
        new StateFile(directory.resolve("admin-password.json"))
                .read(bytes -> ApiJson.MAPPER.readValue(bytes, HostUsers.NewPassword.class));
    }
}
