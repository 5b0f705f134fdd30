package org.bowline.identity;

import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bowline.api.identity.HostId;

/** Creates the certificate for a new key pair. This is a separate class because Bouncy Castle is slow to load. */
final class SelfSignedCertificate {
    private static final Date FROM = Date.from(Instant.parse("2000-01-01T00:00:00Z"));
    private static final Date UNTIL = Date.from(Instant.parse("9999-12-31T23:59:59Z"));

    private SelfSignedCertificate() {}

    /** Returns a DER-encoded certificate whose subject is the host id. Its validity period is never checked. */
    static byte[] create(KeyPair keys) throws IOException {
        X500Name name = new X500Name("CN=" + HostId.of(keys.getPublic()));
        try {
            return new JcaX509v3CertificateBuilder(name, BigInteger.ONE, FROM, UNTIL, name, keys.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
                    .getEncoded();
        } catch (OperatorCreationException e) {
            throw new IOException("the certificate cannot be signed", e);
        }
    }
}
