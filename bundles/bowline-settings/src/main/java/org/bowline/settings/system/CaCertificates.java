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

/** CA certificates, each in a file of its own named by its SHA-256. */
record CaCertificates(SystemRoot root) implements SystemDriver {
    static final String FOLDER = "/usr/local/share/ca-certificates/";
    static final String LINKS = "/etc/ssl/certs/";

    /** What the system trusts of its own, and what not. */
    static final String LIST = "/etc/ca-certificates.conf";

    /** The same, and there what is taken away. */
    static final String LIST_NOW = "/run/bowline-ca-certificates.conf";

    @Override
    public void apply(FormValues values, boolean again) throws IOException {
        Map<String, String> wanted = files(values.one("pem"));
        boolean changed = false;
        for (String old : names(FOLDER, ".crt")) {
            if (!wanted.containsKey(old)) {
                changed |= root.write(FOLDER + old, "");
            }
        }
        for (Map.Entry<String, String> file : wanted.entrySet()) {
            changed |= root.write(FOLDER + file.getKey(), file.getValue());
        }
        List<String> gone = names(LINKS, ".pem");
        gone.removeAll(wanted.keySet());
        if (changed || again || !gone.isEmpty()) {
            tell(gone, !wanted.isEmpty());
        }
    }

    /**
     * Has the system take note. Whoever keeps a store of its own, as Java does, goes on trusting what is gone unless
     * the list rules it out.
     */
    private void tell(List<String> gone, boolean set) throws IOException {
        String ruledOut = gone.stream().map(name -> "!" + name + "\n").collect(Collectors.joining());
        root.write(LIST_NOW, root.read(LIST) + "\n" + ruledOut);
        root.run("update-ca-certificates --certsconf " + LIST_NOW, set);
    }

    /** Ours in that folder, by the names of their files in {@link #FOLDER}. */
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
            for (X509Certificate one : FieldValidators.certificates(pem)) {
                byte[] der = one.getEncoded();
                String name = Sha256.hex(der).substring(0, 16);
                files.put(
                        "bowline-" + name + ".crt",
                        "-----BEGIN CERTIFICATE-----\n" + lines.encodeToString(der) + "\n-----END CERTIFICATE-----\n");
            }
            return files;
        } catch (CertificateException e) {
            throw new IOException("A certificate cannot be read", e);
        }
    }
}
