package org.bowline.rest.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Component;

/** Checks the site's certificate in a backup. */
@Component
public final class CertificateBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        new StateFile(data.resolve("ui/certificate.pem"))
                .read(bytes -> ServerKeyParser.parse(new String(bytes, StandardCharsets.UTF_8)));
    }
}
