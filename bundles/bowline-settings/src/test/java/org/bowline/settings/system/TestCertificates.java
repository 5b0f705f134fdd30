package org.bowline.settings.system;

import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import org.bowline.testkit.TestIdentity;

/** Certificates as people paste them. */
public final class TestCertificates {
    private TestCertificates() {}

    /** One that nobody has seen before. */
    public static String fresh() throws CertificateEncodingException {
        byte[] der = new TestIdentity().certificate().getEncoded();
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END CERTIFICATE-----";
    }
}
