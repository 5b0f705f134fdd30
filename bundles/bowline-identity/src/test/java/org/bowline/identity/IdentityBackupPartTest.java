package org.bowline.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityBackupPartTest {
    @Test
    void acceptsOnlyTheHostsCertificateWithAMatchingPrivateKey(@TempDir Path data, @TempDir Path elsewhere)
            throws Exception {
        DiskIdentity own = new DiskIdentity(data);
        DiskIdentity other = new DiskIdentity(elsewhere);
        Files.delete(data.resolve("identity/host.key.copy")); // backups do not include the copy
        IdentityBackupPart check = new IdentityBackupPart();
        check.prepareRestore(data.resolve("identity"), own.id());
        assertThat(Files.deleteIfExists(data.resolve("identity/host.key.copy")))
                .as("the restore creates the backup copy")
                .isTrue();
        assertThat(check.includes("renew")).isFalse();
        assertThatIOException().isThrownBy(() -> check.prepareRestore(data.resolve("identity"), other.id()));

        for (byte[] key : List.of(new byte[0], new byte[67], other.privateKey().getEncoded())) {
            Files.write(
                    data.resolve("identity/host.key"), joined(own.certificate().getEncoded(), key));
            assertThatIOException()
                    .isThrownBy(() -> check.prepareRestore(data.resolve("identity"), own.id()))
                    .withMessageContaining("host.key");
        }
    }

    private static byte[] joined(byte[] certificate, byte[] key) throws IOException {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.write(certificate);
        both.write(key);
        return both.toByteArray();
    }
}
