package org.bowline.testkit;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Checks certificates as a TLS client does. */
public final class CertificateChains {
    private CertificateChains() {}

    /** Returns whether a client that trusts the authorities accepts a server's chain. Both are in PEM format. */
    public static boolean isTrusted(String chain, String authorities) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (X509Certificate authority : parse(authorities)) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        X509Certificate[] presented = parse(chain);
        try {
            ((X509TrustManager) factory.getTrustManagers()[0]).checkServerTrusted(presented, "ECDHE_ECDSA");
            return true;
        } catch (CertificateException refused) {
            return false;
        }
    }

    private static X509Certificate[] parse(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
                .toArray(X509Certificate[]::new);
    }
}
