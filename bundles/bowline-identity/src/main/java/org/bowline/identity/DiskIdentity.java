package org.bowline.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This host's key pair, which is generated on first startup and stored in {@code data/identity}. */
@Component
public final class DiskIdentity implements Identity {
    private static final Logger LOG = LoggerFactory.getLogger(DiskIdentity.class);
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    static final String KEY = "host.key";
    /** A marker file that causes a new identity to be generated at the next activation. */
    private static final String RENEW = "renew";

    private record KeyEntry(PrivateKey key, X509Certificate certificate) {}

    private final KeyEntry entry;
    private final HostId id;
    private final StateFile renewal;
    private final Runnable restart;

    @Activate
    public DiskIdentity(ComponentContext context) throws IOException {
        this(AgentFolders.of(context.getBundleContext()).data(), () -> restart(context));
    }

    /** Restarts all components that depend on the identity. The delay lets the caller receive its response first. */
    private static void restart(ComponentContext context) {
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, work -> new Thread(work, "bowline-identity").start())
                .execute(() -> {
                    context.disableComponent(DiskIdentity.class.getName());
                    context.enableComponent(DiskIdentity.class.getName());
                });
    }

    /**
     * @param data the agent's data directory
     * @throws IOException if the key is damaged or readable by others
     */
    public DiskIdentity(Path data) throws IOException {
        this(data, () -> {});
    }

    private DiskIdentity(Path data, Runnable restart) throws IOException {
        this.restart = restart;
        StateFile file = IdentityFolder.file(data, KEY);
        StateFile members = IdentityFolder.file(data, DiskTrust.FILE);
        renewal = IdentityFolder.file(data, RENEW);
        if (Files.exists(renewal.path())) {
            for (StateFile old : List.of(file, members, renewal)) {
                old.delete();
            }
        }
        requireOwnerOnly(file.path());
        Optional<KeyEntry> stored = read(file);
        if (stored.isEmpty() && Files.exists(members.path())) {
            throw new IOException(damaged(file.path()));
        }
        if (stored.isEmpty()) {
            file.write(newKey());
        }
        entry = (stored.isPresent() ? stored : read(file)).orElseThrow();
        id = HostId.of(entry.certificate().getPublicKey());
        if (stored.isEmpty()) {
            LOG.info("Generated a new identity; the host id is {}", id);
        }
    }

    @Override
    public void renew() throws IOException {
        renewal.write(new byte[0]);
        restart.run();
    }

    @Override
    public HostId id() {
        return id;
    }

    @Override
    public X509Certificate certificate() {
        return entry.certificate();
    }

    @Override
    public PrivateKey privateKey() {
        return entry.key();
    }

    @Override
    public byte[] sign(byte[] message) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(entry.key());
            signature.update(message);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with the host key", e);
        }
    }

    /** Generates a key file: the certificate followed by the PKCS #8 private key, both DER-encoded. */
    private static byte[] newKey() throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            byte[] certificate = SelfSignedCertificate.create(keys);
            byte[] key = keys.getPrivate().getEncoded();
            return ByteBuffer.allocate(certificate.length + key.length)
                    .put(certificate)
                    .put(key)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java runtime cannot generate a P-256 key", e);
        }
    }

    private static Optional<KeyEntry> read(StateFile file) throws IOException {
        try {
            return file.read(DiskIdentity::parse);
        } catch (StateFile.DamagedException e) {
            throw new IOException(damaged(file.path()), e);
        }
    }

    private static KeyEntry parse(byte[] bytes) throws GeneralSecurityException {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        Certificate certificate = CertificateFactory.getInstance("X.509").generateCertificate(in);
        PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(in.readAllBytes()));
        return new KeyEntry(key, (X509Certificate) certificate);
    }

    /** Returns the host id of a key file, which must contain a P-256 certificate and the matching private key. */
    static HostId idOf(byte[] file) throws GeneralSecurityException {
        KeyEntry parsed = parse(file);
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(parsed.key());
        byte[] proof = signature.sign();
        signature.initVerify(parsed.certificate().getPublicKey());
        if (!signature.verify(proof)) {
            throw new GeneralSecurityException("the private key does not match the certificate");
        }
        return HostId.ofPeerKey(parsed.certificate().getPublicKey())
                .orElseThrow(() -> new GeneralSecurityException("the key is not a P-256 key"));
    }

    /**
     * Fails if other users can access the key, because it may have been exposed. The operator must then decide whether
     * to keep using it.
     */
    private static void requireOwnerOnly(Path key) throws IOException {
        if (Files.exists(key) && !OWNER_ONLY.containsAll(Files.getPosixFilePermissions(key))) {
            throw new IOException(
                    "The host key " + key + " is accessible to other users. To start the agent, run: chmod 600 " + key);
        }
    }

    private static String damaged(Path file) {
        return file + " is missing or damaged. Delete its directory to start as a new host";
    }
}
