package org.bowline.base.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bowline.base.archive.TarReader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import tools.jackson.core.JacksonException;

/**
 * The table of contents of a Kubernetes bundle.
 *
 * <p>A bundle is an uncompressed tar archive. Its first entry is this manifest as {@value #FILE}. Each program follows
 * as {@code bin/NAME}, and then an OCI image layout at the root of the archive. Immutable.
 *
 * @param version the Kubernetes version without a leading "v", such as {@code 1.34.3}
 * @param architecture one of {@link #ARCHITECTURES}
 * @param versions the versions of the other components as far as they are known, by their names in
 *     {@link KubernetesMinor#components}. That of etcd is always present, and has three numbers
 * @param programs the programs, sorted by name; each name is a safe file name
 * @param pauseImage the full name and tag of the pod sandbox image
 * @param dnsImage the full name and tag of the CoreDNS image, whose entrypoint is CoreDNS
 * @param ingressImage the same for Traefik; empty if the bundle has none
 */
public record KubernetesManifest(
        String version,
        String architecture,
        Map<String, String> versions,
        Map<String, Program> programs,
        String pauseImage,
        String dnsImage,
        String ingressImage) {

    /** The name of the first entry. */
    public static final String FILE = "kubernetes.json";

    /** The directory that contains the programs, with a trailing slash. */
    public static final String BIN = "bin/";

    /** The programs that every bundle contains. */
    public static final List<String> REQUIRED = List.of(
            "kube-apiserver",
            "kube-controller-manager",
            "kube-scheduler",
            "kubelet",
            "kube-proxy",
            "kubectl",
            "etcd",
            "etcdctl",
            "containerd",
            "containerd-shim-runc-v2",
            "runc",
            "bridge",
            "host-local",
            "loopback",
            "portmap",
            "helm");

    /** The programs that are packed if they are available. */
    public static final List<String> OPTIONAL = List.of("etcdutl", "ctr");

    /** The supported architectures, under the names that Go and OCI use. */
    public static final List<String> ARCHITECTURES = List.of("amd64", "arm64");

    /** Matches a version of three numbers, each of which fits in an {@code int}. */
    public static final Pattern VERSION = Pattern.compile("(0|[1-9][0-9]{0,3})(\\.(0|[1-9][0-9]{0,3})){2}");

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");
    private static final Pattern COMPONENT_VERSION = Pattern.compile("[0-9]{1,4}(\\.[0-9]{1,4}){1,2}");
    private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

    /** Excludes quotes and white space, because image names are written into configuration files. */
    private static final Pattern IMAGE = Pattern.compile("[a-z0-9][a-z0-9.:-]{0,99}/[a-z0-9._/-]{1,100}:[\\w.-]{1,50}");

    private static final int MAX_SIZE = 64 << 10; // bytes; a real manifest has 2 KiB
    private static final int MAX_MESSAGE = 300; // characters

    /**
     * One executable file.
     *
     * @param size the size in bytes
     * @param sha256 the hash as 64 lower-case hex digits
     */
    public record Program(long size, String sha256) {
        public Program {
            if (size <= 0) {
                throw new IllegalArgumentException("invalid program size " + size);
            }
            require(SHA256, "SHA-256 hash", sha256);
        }
    }

    /** @throws IllegalArgumentException if a value is invalid or a required program is missing */
    public KubernetesManifest {
        require(VERSION, "Kubernetes version", version);
        require(VERSION, "etcd version", String.valueOf(versions.get("etcd")));
        versions.forEach((name, number) -> {
            require(NAME, "component name", name);
            require(COMPONENT_VERSION, "version of " + name, String.valueOf(number));
        });
        versions = Collections.unmodifiableMap(new TreeMap<>(versions));
        require(IMAGE, "image name", pauseImage);
        require(IMAGE, "image name", dnsImage);
        if (!ingressImage.isEmpty()) {
            require(IMAGE, "image name", ingressImage);
        }
        if (!ARCHITECTURES.contains(architecture)) {
            throw new IllegalArgumentException("unsupported architecture \"" + architecture + "\"");
        }
        Map<String, Program> sorted = new TreeMap<>(programs);
        sorted.keySet().forEach(name -> require(NAME, "program name", name));
        sorted.values().removeIf(program -> program == null); // JSON can contain null
        List<String> missing =
                REQUIRED.stream().filter(name -> !sorted.containsKey(name)).toList();
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException("required programs are missing: " + String.join(", ", missing));
        }
        programs = Collections.unmodifiableMap(sorted);
    }

    /** Returns the version of the etcd program, such as {@code 3.5.16}. */
    public String etcdVersion() {
        return Objects.requireNonNull(versions.get("etcd"));
    }

    private static void require(Pattern pattern, String what, String value) {
        if (!pattern.matcher(value).matches()) {
            throw new IllegalArgumentException("invalid " + what + " \"" + value + "\"");
        }
    }

    /**
     * Parses an untrusted {@value #FILE}.
     *
     * @throws IllegalArgumentException if the manifest is invalid; the message is safe to print
     */
    public static KubernetesManifest parse(byte[] json) {
        try {
            KubernetesManifest manifest = StrictJson.MAPPER.readValue(json, KubernetesManifest.class);
            if (manifest == null) {
                throw new IllegalArgumentException("the document is null");
            }
            return manifest;
        } catch (JacksonException e) {
            String reason = e.getCause() instanceof IllegalArgumentException invalid // from a constructor
                    ? invalid.getMessage()
                    : e.getOriginalMessage();
            String line = String.valueOf(reason).replaceAll("[^ -~]", "?");
            throw new IllegalArgumentException(line.substring(0, Math.min(line.length(), MAX_MESSAGE)), e);
        }
    }

    /** Returns the content of {@value #FILE}. Equal manifests give equal bytes. */
    public byte[] toJson() {
        return StrictJson.MAPPER.writeValueAsBytes(this);
    }

    /**
     * Reads the manifest of a bundle, and checks that the bundle is complete. Skips the content of all other entries,
     * so it is fast if the stream can skip. Blocks on the stream.
     *
     * @param bundle the archive, positioned at its first byte; the caller closes it
     * @param refusal creates the exception to throw, given a phrase that follows the file name, such as "is truncated"
     */
    public static KubernetesManifest read(InputStream bundle, Function<String, ? extends IOException> refusal)
            throws IOException {
        return walk(bundle, refusal, false);
    }

    /** Like {@link #read}, but also reads each program and checks its hash. */
    public static KubernetesManifest verify(InputStream bundle, Function<String, ? extends IOException> refusal)
            throws IOException {
        return walk(bundle, refusal, true);
    }

    private static KubernetesManifest walk(
            InputStream bundle, Function<String, ? extends IOException> refusal, boolean hash) throws IOException {
        TarReader tar = new TarReader(bundle, refusal);
        KubernetesManifest manifest = readFirstEntry(tar, refusal);
        Set<String> missing = new TreeSet<>(List.of("oci-layout", "index.json"));
        manifest.programs.keySet().forEach(name -> missing.add(BIN + name));
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            TarReader.Member member = next.get();
            String path = member.path();
            if (member.directory()) {
                continue;
            }
            missing.remove(path);
            if (!path.startsWith(BIN)) {
                continue;
            }
            Program program = manifest.programs.get(path.substring(BIN.length()));
            if (program == null) {
                throw refusal.apply("contains " + path + ", which " + FILE + " does not list");
            }
            if (program.size != member.size()) {
                throw refusal.apply("contains %d bytes for %s, but %s specifies %d"
                        .formatted(member.size(), path, FILE, program.size));
            }
            if (hash
                    && !program.sha256.equals(
                            Sha256.copy(tar.content(), program.size, OutputStream.nullOutputStream()))) {
                throw refusal.apply("is corrupt: " + path + " does not match its hash in " + FILE);
            }
        }
        if (!tar.hasEndMark()) {
            throw refusal.apply("is truncated");
        }
        if (!missing.isEmpty()) {
            throw refusal.apply("is incomplete: it does not contain " + String.join(", ", missing));
        }
        return manifest;
    }

    private static KubernetesManifest readFirstEntry(TarReader tar, Function<String, ? extends IOException> refusal)
            throws IOException {
        Optional<TarReader.Member> first = tar.next();
        if (first.isEmpty() || !first.get().path().equals(FILE)) {
            throw refusal.apply("is not a Kubernetes bundle: it does not begin with " + FILE);
        }
        if (first.get().size() > MAX_SIZE) {
            throw refusal.apply("has a " + FILE + " that is larger than 64 KiB");
        }
        try {
            return parse(tar.content().readAllBytes());
        } catch (IllegalArgumentException e) {
            throw refusal.apply("has an invalid " + FILE + ": " + e.getMessage());
        }
    }
}
