package org.bowline.settings.system;

import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import org.bowline.testkit.TestIdentity;

/** Generates PEM certificates for tests. */
public final class TestCertificates {
    private TestCertificates() {}

    /** Returns a newly generated certificate. */
    public static String fresh() throws CertificateEncodingException {
        byte[] der = new TestIdentity().certificate().getEncoded();
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END CERTIFICATE-----";
    }
}
