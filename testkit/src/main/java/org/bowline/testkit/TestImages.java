package org.bowline.testkit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds container image archives file by file, so that a test can corrupt them. Not thread-safe. */
public final class TestImages {

    public static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    public static final String INDEX = "application/vnd.oci.image.index.v1+json";

    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final List<ObjectNode> listed = new ArrayList<>();
    private final List<Object> saved = new ArrayList<>();

    /** Returns a tar archive that contains a single file of random bytes. */
    public static byte[] layer(int size, long seed) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return tar(Map.of("file-" + seed, bytes));
    }

    public static String digest(byte[] bytes) {
        return "sha256:" + Sha256.hex(bytes);
    }

    /** Returns a blob's path in an OCI layout. */
    public static String path(String digest) {
        return "blobs/" + digest.replace(':', '/');
    }

    /** Returns the modifiable map of the files added so far. */
    public Map<String, byte[]> files() {
        return files;
    }

    /** Adds a blob and returns its descriptor. */
    public ObjectNode blob(String mediaType, byte[] bytes) {
        files.put(path(digest(bytes)), bytes);
        return Json.MAPPER
                .createObjectNode()
                .put("mediaType", mediaType)
                .put("digest", digest(bytes))
                .put("size", bytes.length);
    }

    /** Adds a Linux image without listing it in the index, and returns its manifest's descriptor. */
    public ObjectNode image(String architecture, byte[]... layers) {
        List<ObjectNode> descriptors = Stream.of(layers)
                .map(layer -> blob("application/vnd.oci.image.layer.v1.tar", layer))
                .toList();
        ObjectNode config = blob("application/vnd.oci.image.config.v1+json", config(architecture, layers));
        ObjectNode descriptor = manifest(MANIFEST, Map.of("config", config, "layers", descriptors));
        descriptor.putObject("platform").put("os", "linux").put("architecture", architecture);
        return descriptor;
    }

    /** Adds an artifact that is attached to an image, such as a signature. */
    public ObjectNode attachment(String artifactType, ObjectNode subject) {
        ObjectNode empty = blob("application/vnd.oci.empty.v1+json", json(Map.of()));
        return manifest(
                MANIFEST,
                Map.of("artifactType", artifactType, "config", empty, "layers", List.of(empty), "subject", subject));
    }

    public ObjectNode index(ObjectNode... images) {
        return manifest(INDEX, Map.of("manifests", List.of(images)));
    }

    /** Adds a manifest with arbitrary fields, and returns its descriptor. */
    public ObjectNode manifest(String type, Map<String, Object> fields) {
        Map<String, Object> all = new TreeMap<>(fields);
        all.putAll(Map.of("schemaVersion", 2, "mediaType", type));
        return blob(type, json(all));
    }

    /** Lists a manifest in {@code index.json} and returns its digest. The name may be empty. */
    public String list(String name, ObjectNode descriptor) {
        return list(Map.of("org.opencontainers.image.ref.name", name), descriptor);
    }

    /** Lists a manifest in {@code index.json} with these annotations, and returns its digest. */
    public String list(Map<String, String> annotations, ObjectNode descriptor) {
        ObjectNode named = descriptor.deepCopy();
        named.set("annotations", Json.MAPPER.valueToTree(annotations));
        listed.add(named);
        return descriptor.path("digest").asString();
    }

    /** Adds an image in the format that {@code docker save} used before Docker 25. */
    public TestImages save(String name, byte[]... layers) {
        List<String> paths = new ArrayList<>();
        for (byte[] layer : layers) {
            String path = Sha256.hex(digest(layer).getBytes(StandardCharsets.US_ASCII)) + "/layer.tar";
            files.put(path, layer);
            paths.add(path);
        }
        byte[] config = config("amd64", layers);
        files.put(Sha256.hex(config) + ".json", config);
        saved.add(new TreeMap<>(
                Map.of("Config", Sha256.hex(config) + ".json", "RepoTags", List.of(name), "Layers", paths)));
        return this;
    }

    private static byte[] config(String architecture, byte[]... layers) {
        ObjectNode config = Json.MAPPER.createObjectNode().put("os", "linux").put("architecture", architecture);
        ArrayNode digests = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        Stream.of(layers).forEach(layer -> digests.add(digest(layer)));
        return json(config);
    }

    /** Returns the archive, with its index files last. */
    public byte[] tar() {
        return tar(layout(""));
    }

    /** Returns all files in the archive, with the index files last. The prefix is prepended to each path. */
    public Map<String, byte[]> layout(String prefix) {
        Map<String, byte[]> all = new LinkedHashMap<>(files);
        if (!listed.isEmpty()) {
            all.put("index.json", json(new TreeMap<>(Map.of("schemaVersion", 2, "manifests", listed))));
            all.put("oci-layout", json(Map.of("imageLayoutVersion", "1.0.0")));
        }
        if (!saved.isEmpty()) {
            all.put("manifest.json", json(saved));
        }
        Map<String, byte[]> moved = new LinkedHashMap<>();
        all.forEach((path, bytes) -> moved.put(prefix + path, bytes));
        return moved;
    }

    /** Builds a tar archive from arbitrary files. */
    public static byte[] tar(Map<String, byte[]> files) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        files.forEach((path, bytes) -> {
            out.writeBytes(TarHeader.of(path, bytes.length));
            out.writeBytes(Arrays.copyOf(bytes, bytes.length + TarHeader.padding(bytes.length)));
        });
        out.writeBytes(new byte[2 * TarHeader.BLOCK]);
        return out.toByteArray();
    }

    public static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }

    private static byte[] json(Object value) {
        return Json.MAPPER.valueToTree(value).toString().getBytes(StandardCharsets.UTF_8);
    }
}
