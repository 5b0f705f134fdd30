package org.bowline.update.release;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.bowline.base.hash.Sha256;

/**
 * Builds valid and deliberately invalid release files. It writes its own tar headers and JSON, so that a bug in the
 * production code cannot mask itself.
 */
public final class ReleaseBuilder {
    private static final String TYPE = "application/vnd.bowline.release.v1+json";

    private final String version;
    private final long sequence;
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final List<String> features = new ArrayList<>();
    private final List<String> xml = new ArrayList<>();
    private boolean older;
    private boolean wayBack = true;
    private String product = "";
    private UnaryOperator<String> manifest = UnaryOperator.identity();
    private UnaryOperator<String> envelope = UnaryOperator.identity();
    private UnaryOperator<String> repository = UnaryOperator.identity();

    public ReleaseBuilder(String version, long sequence) {
        this.version = version;
        this.sequence = sequence;
    }

    /** A publisher with a newly generated key. */
    public static final class Publisher {
        private final KeyPair keys;

        public Publisher() {
            try {
                keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        public String id() {
            return Sha256.hex(keys.getPublic().getEncoded());
        }

        public String pem() {
            return "-----BEGIN PUBLIC KEY-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'})
                            .encodeToString(keys.getPublic().getEncoded())
                    + "\n-----END PUBLIC KEY-----\n";
        }

        /** Installs the publisher's public key on a host. */
        public void install(Path publishers, String name) {
            try {
                Files.createDirectories(publishers);
                Files.writeString(publishers.resolve(name + ".pem"), pem());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private byte[] sign(byte[] payload) {
            try {
                Signature signature = Signature.getInstance("Ed25519");
                signature.initSign(keys.getPrivate());
                signature.update(("DSSEv1 " + TYPE.length() + " " + TYPE + " " + payload.length + " ")
                        .getBytes(StandardCharsets.UTF_8));
                signature.update(payload);
                return signature.sign();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    public ReleaseBuilder older() {
        older = true;
        return this;
    }

    public ReleaseBuilder noWayBack() {
        wayBack = false;
        return this;
    }

    /** Adds a feature with a single OSGi bundle. Both are named after the module, such as {@code bowline-content}. */
    public ReleaseBuilder module(String feature, String partVersion) {
        return feature(feature, partVersion, "");
    }

    public ReleaseBuilder feature(String feature, String partVersion, String replaces) {
        String bundle = "org." + feature.replace('-', '.');
        return feature(feature, partVersion, replaces, bundle, partVersion, jar(bundle, partVersion));
    }

    /** Adds a feature with an arbitrary jar. */
    public ReleaseBuilder feature(
            String feature, String partVersion, String replaces, String bundle, String bundleVersion, byte[] jar) {
        String path = "repository/org/bowline/%s/%s/%s-%s.jar".formatted(bundle, bundleVersion, bundle, bundleVersion);
        files.put(path, jar);
        features.add(("{\"name\":\"%s\",\"version\":\"%s\",\"replaces\":\"%s\",\"bundles\":["
                        + "{\"symbolicName\":\"%s\",\"version\":\"%s\",\"path\":\"%s\"}]}")
                .formatted(feature, partVersion, replaces, bundle, bundleVersion, path));
        xml.add("<feature name=\"%s\" version=\"%s\"><bundle>mvn:org.bowline/%s/%s</bundle></feature>"
                .formatted(feature, partVersion, bundle, bundleVersion));
        return this;
    }

    /** Adds a minimal agent with the given features. */
    public ReleaseBuilder agent(String partVersion, String... features) {
        product = partVersion;
        String xmlPath = "system/org/bowline/bowline-features/%1$s/bowline-features-%1$s-features.xml";
        file("home/bin/bowline-jvm", "#!/bin/sh\n");
        file(
                "home/etc/org.apache.karaf.features.cfg",
                "featuresRepositories = mvn\\:org.bowline/bowline-features/%s/xml/features\nfeaturesBoot = %s\n"
                        .formatted(partVersion, String.join(", ", features)));
        file(
                "home/" + xmlPath.formatted(partVersion),
                "<features name=\"bowline\" xmlns=\"http://karaf.apache.org/xmlns/features/v1.6.0\"/>");
        return this;
    }

    /** Returns the agent's files, keyed by their paths relative to the installation directory. */
    public Map<String, byte[]> home() {
        Map<String, byte[]> home = new LinkedHashMap<>();
        files.forEach((path, bytes) -> {
            if (path.startsWith("home/")) {
                home.put(path.substring("home/".length()), bytes);
            }
        });
        return home;
    }

    /** Adds an arbitrary file. */
    public ReleaseBuilder file(String path, String text) {
        files.put(path, text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Modifies the manifest JSON before it is signed. */
    public ReleaseBuilder manifest(UnaryOperator<String> change) {
        manifest = change;
        return this;
    }

    public ReleaseBuilder envelope(UnaryOperator<String> change) {
        envelope = change;
        return this;
    }

    public ReleaseBuilder repository(UnaryOperator<String> change) {
        repository = change;
        return this;
    }

    public byte[] signed(Publisher... publishers) {
        return archive(
                payload -> List.of(publishers).stream()
                        .map(one -> "{\"keyid\":\"%s\",\"sig\":\"%s\"}".formatted(one.id(), base64(one.sign(payload))))
                        .collect(Collectors.joining(",", "[", "]")),
                header -> header);
    }

    /** Signs the release and modifies the tar headers of its files. */
    public byte[] signed(Publisher publisher, UnaryOperator<byte[]> headers) {
        return archive(
                payload -> "[{\"keyid\":\"%s\",\"sig\":\"%s\"}]"
                        .formatted(publisher.id(), base64(publisher.sign(payload))),
                headers);
    }

    private byte[] archive(Function<byte[], String> signatures, UnaryOperator<byte[]> headers) {
        String xmlPath =
                "repository/org/bowline/release/bowline/%s/bowline-%s-features.xml".formatted(version, version);
        files.put(
                xmlPath,
                repository
                        .apply("<?xml version=\"1.0\"?><features name=\"bowline\""
                                + " xmlns=\"http://karaf.apache.org/xmlns/features/v1.6.0\">"
                                + String.join("", xml)
                                + "</features>")
                        .getBytes(StandardCharsets.UTF_8));
        byte[] payload = manifest.apply(json()).getBytes(StandardCharsets.UTF_8);
        String json = "{\"payloadType\":\"%s\",\"payload\":\"%s\",\"signatures\":%s}"
                .formatted(TYPE, base64(payload), signatures.apply(payload));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] first = envelope.apply(json).getBytes(StandardCharsets.UTF_8);
        out.writeBytes(header("bowline-release.json", first.length));
        pad(out, first);
        files.forEach((path, bytes) -> {
            out.writeBytes(headers.apply(header(path, bytes.length)));
            pad(out, bytes);
        });
        out.writeBytes(new byte[1024]);
        return out.toByteArray();
    }

    private String json() {
        return ("{"
                        + (product.isEmpty() ? "" : "\"product\":\"" + product + "\",")
                        + "\"format\":1,\"name\":\"bowline\",\"version\":\"%s\",\"sequence\":%d,\"older\":%b,"
                        + "\"wayBack\":%b,\"repository\":\"%s\","
                        + "\"features\":[%s],\"files\":[%s]}")
                .formatted(
                        version,
                        sequence,
                        older,
                        wayBack,
                        features.isEmpty() ? "" : "mvn:org.bowline.release/bowline/" + version + "/xml/features",
                        String.join(",", features),
                        files.entrySet().stream()
                                .map(file -> "{\"path\":\"%s\",\"size\":%d,\"sha256\":\"%s\"}"
                                        .formatted(file.getKey(), file.getValue().length, Sha256.hex(file.getValue())))
                                .collect(Collectors.joining(",")));
    }

    private static void pad(ByteArrayOutputStream out, byte[] bytes) {
        out.writeBytes(bytes);
        out.writeBytes(new byte[(512 - bytes.length % 512) % 512]);
    }

    /** Returns the header that {@code tar --format=ustar --owner=0 --group=0 --mtime=@0 --mode=0644} would write. */
    public static byte[] header(String path, long size) {
        byte[] header = new byte[512];
        int cut = path.length() > 100 ? path.indexOf('/', path.length() - 101) : -1;
        put(header, 0, path.substring(cut + 1));
        put(header, 100, "0000644\0" + "0000000\0" + "0000000\0");
        put(header, 124, String.format(Locale.ROOT, "%011o\0%011o\0        0", size, 0));
        put(header, 257, "ustar\0" + "00");
        put(header, 329, "0000000\0" + "0000000\0");
        put(header, 345, cut < 0 ? "" : path.substring(0, cut));
        return checked(header);
    }

    /** Updates the header's checksum. */
    public static byte[] checked(byte[] header) {
        put(header, 148, "        ");
        int sum = 0;
        for (byte one : header) {
            sum += one & 0xff;
        }
        put(header, 148, String.format(Locale.ROOT, "%06o\0 ", sum));
        return header;
    }

    private static void put(byte[] header, int at, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, header, at, bytes.length);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Returns a reproducible jar that contains only a manifest. */
    public static byte[] jar(String symbolicName, String version, String... headers) {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Bundle-ManifestVersion", "2");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", symbolicName);
        manifest.getMainAttributes().putValue("Bundle-Version", version);
        for (int i = 0; i < headers.length; i += 2) {
            manifest.getMainAttributes().putValue(headers[i], headers[i + 1]);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ZipEntry entry = new ZipEntry(JarFile.MANIFEST_NAME);
        entry.setTime(0);
        try (JarOutputStream jar = new JarOutputStream(bytes)) {
            jar.putNextEntry(entry);
            manifest.write(jar);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
