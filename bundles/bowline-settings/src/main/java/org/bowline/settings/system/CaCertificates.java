package org.bowline.settings.system;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.base.hash.Sha256;
import org.bowline.settings.form.FieldValidators;
import org.bowline.settings.form.FormValues;

/** Installs CA certificates, each in a separate file that is named after its SHA-256 digest. */
record CaCertificates(SystemRoot root) implements SystemDriver {
    static final String FOLDER = "/usr/local/share/ca-certificates/";
    static final String LINKS = "/etc/ssl/certs/";

    /** The system's list of enabled and disabled certificates. */
    static final String LIST = "/etc/ca-certificates.conf";

    /** A temporary copy of {@link #LIST} that also disables the certificates that were removed. */
    static final String TEMPORARY_LIST = "/run/bowline-ca-certificates.conf";

    @Override
    public void apply(FormValues values, boolean force) throws IOException {
        Map<String, String> desired = files(values.one("pem"));
        boolean changed = false;
        for (String old : names(FOLDER, ".crt")) {
            if (!desired.containsKey(old)) {
                changed |= root.write(FOLDER + old, "");
            }
        }
        for (Map.Entry<String, String> file : desired.entrySet()) {
            changed |= root.write(FOLDER + file.getKey(), file.getValue());
        }
        List<String> removed = names(LINKS, ".pem");
        removed.removeAll(desired.keySet());
        if (changed || force || !removed.isEmpty()) {
            updateTrustStore(removed, !desired.isEmpty());
        }
    }

    /**
     * Updates the system's trust store. Programs with a separate store, such as Java, keep trusting a removed
     * certificate unless the list explicitly disables it.
     */
    private void updateTrustStore(List<String> removed, boolean set) throws IOException {
        String disabled = removed.stream().map(name -> "!" + name + "\n").collect(Collectors.joining());
        root.write(TEMPORARY_LIST, root.read(LIST) + "\n" + disabled);
        root.run("update-ca-certificates --certsconf " + TEMPORARY_LIST, set);
    }

    /** Lists Bowline's files in a directory, mapped to their corresponding names in {@link #FOLDER}. */
    private List<String> names(String folder, String suffix) throws IOException {
        List<String> names = new ArrayList<>();
        if (root.has(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(root.of(folder), "bowline-*" + suffix)) {
                files.forEach(file -> names.add(file.getFileName().toString().replace(suffix, ".crt")));
            }
        }
        return names;
    }

    private static Map<String, String> files(String pem) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try {

            Base64.Encoder lines = Base64.getMimeEncoder(64, new byte[] {'\n'});
            for (X509Certificate certificate : FieldValidators.certificates(pem)) {
                byte[] der = certificate.getEncoded();
                String name = Sha256.hex(der).substring(0, 16);
                files.put(
                        "bowline-" + name + ".crt",
                        "-----BEGIN CERTIFICATE-----\n" + lines.encodeToString(der) + "\n-----END CERTIFICATE-----\n");
            }
            return files;
        } catch (CertificateException e) {
            throw new IOException("Cannot read a certificate", e);
        }
    }
}
