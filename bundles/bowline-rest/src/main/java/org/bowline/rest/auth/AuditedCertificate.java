package org.bowline.rest.auth;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.rest.SiteCertificate;
import org.bowline.base.hash.Sha256;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.rest.http.ServerKey;
import org.bowline.rest.http.ServerKeys;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Installs the site's certificate, either at an admin's request or from {@code etc/tls}. Owns one thread,
 * {@code bowline-certificate}, which polls that directory.
 */
@Component(
        service = {SiteCertificate.class, HealthCheck.class},
        immediate = true)
public final class AuditedCertificate implements SiteCertificate, HealthCheck {
    private static final String INSTALL = "certificate.install";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final ServerKeys keys;
    private final SignInAudit records;
    private final List<Path> files;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-certificate", this::readFiles);
    private volatile Optional<Reason> problem = Optional.empty();
    private String installed = ""; // hash of the files installed most recently; polling thread only

    @Activate // wiring only
    public AuditedCertificate(@Reference ServerKeys keys, @Reference SignInAudit records, @Reference Host host) {
        this(keys, records, host.etc().resolve("tls"));
    }

    AuditedCertificate(ServerKeys keys, SignInAudit records, Path directory) {
        this.keys = keys;
        this.records = records;
        this.files = List.of(directory.resolve("cert.pem"), directory.resolve("key.pem"));
    }

    @Activate
    void start() {
        loop.start();
    }

    @Deactivate
    void stop() {
        loop.close();
    }

    @Override
    public View view() {
        ServerKey key = keys.current();
        X509Certificate certificate = key.certificate();
        return new View(
                keys.site().isPresent(),
                certificate.getSubjectX500Principal().toString(),
                certificate.getIssuerX500Principal().toString(),
                key.names(),
                certificate.getNotAfter().toInstant(),
                fingerprint(certificate),
                inFiles(),
                problem);
    }

    @Override
    public void install(String pem, Actor actor) throws IOException {
        records.audited(actor, INSTALL, "", () -> {
            requireNoFiles();
            keys.install(pem);
            return description();
        });
    }

    @Override
    public void remove(Actor actor) throws IOException {
        records.audited(actor, "certificate.remove", "", () -> {
            requireNoFiles();
            keys.remove();
            return "The host's own certificate is in use again";
        });
    }

    @Override
    public String name() {
        return "certificate";
    }

    @Override
    public Optional<Reason> problem() {
        return problem.map(reason -> new Reason(
                "The certificate in etc/tls was not installed. " + reason.title() + ": " + reason.detail(),
                reason.fix()));
    }

    /** Installs the files if they have changed. A failure is audited once, not on every poll. */
    Duration readFiles() {
        try {
            if (inFiles()) {
                installFiles();
            } else {
                installed = "";
            }
            problem = Optional.empty();
        } catch (IOException e) {
            Reason reason = e instanceof RefusedException refused
                    ? refused.reason()
                    : new Reason(Refusal.INTERNAL, e.toString());
            if (!problem.equals(Optional.of(reason))) {
                records.record(AuditEvent.failed(Actor.SYSTEM, INSTALL, "etc/tls", e));
            }
            problem = Optional.of(reason);
        }
        return POLL_INTERVAL;
    }

    private void installFiles() throws IOException {
        String pem = read(files.get(0)) + "\n" + read(files.get(1));
        String hash = RandomSecrets.sha256(pem);
        if (!hash.equals(installed) && keys.install(pem)) {
            records.record(AuditEvent.done(Actor.SYSTEM, INSTALL, "etc/tls", description()));
        }
        installed = hash;
    }

    private static String read(Path file) throws RefusedException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_PEM_LENGTH), StandardCharsets.UTF_8);
        } catch (IOException e) {
            String reason =
                    e instanceof NoSuchFileException ? " is missing" : " is not a file that the agent's user can read";
            throw new RefusedException(Refusal.CERTIFICATE_UNREADABLE, file + reason, e);
        }
    }

    /**
     * Returns whether the certificate files might exist. Also returns true if the directory is unreadable, so that the
     * problem is reported.
     */
    private boolean inFiles() {
        Path directory = files.get(0).getParent();
        return directory != null
                && Files.isDirectory(directory)
                && !files.stream().allMatch(file -> Files.notExists(file, LinkOption.NOFOLLOW_LINKS));
    }

    private void requireNoFiles() throws RefusedException {
        if (inFiles()) {
            throw new RefusedException(
                    Refusal.CERTIFICATE_IN_FILES,
                    "The certificate and key are in " + files.get(0).getParent());
        }
    }

    private String description() {
        View now = view();
        return "SHA-256 " + now.sha256() + ", valid until " + now.expiresAt() + ", for "
                + String.join(", ", now.names());
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            return Sha256.hex(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a certificate that was parsed successfully", e);
        }
    }
}
