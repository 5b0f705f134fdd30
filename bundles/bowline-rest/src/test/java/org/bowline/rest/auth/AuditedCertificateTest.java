package org.bowline.rest.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.rest.http.TestPem;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditedCertificateTest {
    private static final Actor ROOT = new Actor("root", "shell");

    private final TestIdentity identity = new TestIdentity();
    private final MemoryAudit audit = new MemoryAudit(identity.id());
    private AuditedCertificate certificate;
    private Path directory;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        certificate = new TestAccess(TestHost.linkable("edge-1", data), identity, TestRestSettings.fresh(5080), audit)
                .certificate;
        directory = Files.createDirectory(data.resolve("tls"));
    }

    private void put(String file, String from) throws IOException {
        Files.writeString(directory.resolve(file), TestPem.of(from));
        certificate.readFiles();
        certificate.readFiles();
    }

    @Test
    void invalidFilesKeepTheOldCertificateAndAreAuditedOnce() throws IOException {
        put("cert.pem", "edge.crt");
        assertThat(certificate.problem().orElseThrow().detail()).contains("key.pem is missing");
        put("key.pem", "edge.key");

        put("cert.pem", "renewed.crt");
        assertThat(certificate.view().subject()).isEqualTo("CN=edge");
        assertThat(certificate.problem().orElseThrow().detail()).contains("does not belong");

        put("key.pem", "renewed.key");
        assertThat(certificate.view().subject()).isEqualTo("CN=renewed");
        assertThat(certificate.problem()).isEmpty();
        assertThat(audit.events())
                .extracting(AuditEvent::cause)
                .containsExactly("certificate-unreadable", "", "certificate-key-invalid", "");
    }

    @Test
    void theCertificateCannotBeRemovedWhileItsFilesExist() throws IOException {
        put("key.pem", "edge.key");
        put("cert.pem", "edge.crt");
        assertThatThrownBy(() -> certificate.remove(ROOT)).hasMessageContaining(directory.toString());

        Files.delete(directory.resolve("cert.pem"));
        Files.delete(directory.resolve("key.pem"));
        certificate.readFiles();

        assertThat(certificate.view().ofSite()).isTrue();
        certificate.remove(ROOT);
        assertThat(certificate.view().ofSite()).isFalse();
    }
}
