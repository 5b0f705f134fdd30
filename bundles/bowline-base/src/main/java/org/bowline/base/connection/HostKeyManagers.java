package org.bowline.base.connection;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** Creates JSSE key managers that present this host's key. */
public final class HostKeyManagers {

    private HostKeyManagers() {}

    public static KeyManager[] of(PrivateKey key, Certificate certificate) {
        char[] noPassword = {};
        try {
            KeyStore store = KeyStore.getInstance("JKS"); // in memory only; PKCS12 would waste time on encryption
            store.load(null, noPassword);
            store.setKeyEntry("bowline", key, noPassword, new Certificate[] {certificate});
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, noPassword);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("JSSE rejected this host's key", e);
        }
    }
}
