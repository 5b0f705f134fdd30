package org.bowline.rest.auth;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.rest.http.ServerKeyParser;
import org.bowline.spi.rest.ApiJson;
import org.osgi.service.component.annotations.Component;

/**
 * Includes users, API tokens and the site's certificate in a backup. The files are validated before a restore, because
 * corrupt files would lock the admins out.
 */
@Component
public final class UsersBackupPart implements BackupPart {
    @Override
    public String directory() {
        return "ui";
    }

    @Override
    public boolean includes(String path) {
        return !path.contains("/") && !path.equals("setup-code");
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        new StateFile(directory.resolve("certificate.pem"))
                .read(bytes -> ServerKeyParser.parse(new String(bytes, StandardCharsets.UTF_8)));
        new StateFile(directory.resolve("users.json"))
                .read(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, User[].class)));
        new StateFile(directory.resolve("tokens.json"))
                .read(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, ApiTokens.ApiToken[].class)));
        new StateFile(directory.resolve("admin-password.json"))
                .read(bytes -> ApiJson.MAPPER.readValue(bytes, HostUsers.NewPassword.class));
    }
}
