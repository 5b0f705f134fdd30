package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.bowline.api.content.Digest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.LayerPatch;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import org.bowline.cli.pack.RegistryClient.Resolved;
import org.bowline.cli.pack.RegistryClient.Variant;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects the blobs of a package, and leaves out the layers that the site has. Not thread-safe. */
final class PackageDraft {
    private static final String LAYER = "application/vnd.oci.image.layer.v1.tar";
    private static final String CONFIG = "application/vnd.oci.image.config.v1+json";

    private final Workspace workspace;
    private final Inventory site;
    private final PrintStream log;
    private final Map<Digest, Blob> blobs = new TreeMap<>();
    private final Map<Digest, Path> members = new HashMap<>(); // the blob or its patch
    private final Map<Digest, Blob> decompressed = new HashMap<>(); // by the digest of the compressed layer
    private final Map<String, Set<Digest>> bases = new TreeMap<>();

    PackageDraft(Workspace workspace, Inventory site, PrintStream log) {
        this.workspace = workspace;
        this.site = site;
        this.log = log;
    }

    /** Adds a chart as {@code helm push} stores it, and returns the digest of its manifest. */
    Digest addChart(Chart chart) throws IOException {
        ObjectNode manifest = PackageHeader.document(PackageHeader.MANIFEST);
        manifest.set(
                "config",
                add(Chart.CONFIG_TYPE, StrictJson.MAPPER.writeValueAsBytes(chart.metadata))
                        .descriptor());
        manifest.putArray("layers")
                .add(add(Chart.LAYER_TYPE, Files.readAllBytes(chart.archive)).descriptor());
        return add(manifest).digest();
    }

    /** Downloads the layers of an image, and returns the image's digest in the package. */
    Digest addImage(Resolved image, boolean uncompressed) throws IOException {
        if (uncompressed) {
            boolean pinned = image.name().contains("@");
            if (!pinned
                    && image.variants().stream()
                            .flatMap(variant ->
                                    variant.manifest().json().path("layers").valueStream())
                            .allMatch(layer ->
                                    layer.path("mediaType").asString("").matches(".*\\.tar([.+]gzip)?"))) {
                return addUncompressed(image);
            }
            log.println("Warning: " + image.name() + " stays compressed, because "
                    + (pinned ? "it is referenced by its digest." : "its layers do not use gzip."));
        }
        for (Variant variant : image.variants()) {
            JsonNode manifest = variant.manifest().json();
            for (int i = 0; i < manifest.path("layers").size(); i++) {
                Blob layer = describe(manifest.path("layers").get(i));
                if (isNeeded(layer)) {
                    addLayer(layer, image.client().layer(image.name(), manifest.path("layers"), i));
                }
            }
            add(manifest.at("/config/mediaType").asString(""), variant.config());
            add(variant.manifest().mediaType(), variant.manifest().bytes());
        }
        return add(image.root().mediaType(), image.root().bytes()).digest();
    }

    /** Writes new manifests in the OCI format. The configuration already has the digests of the uncompressed layers. */
    private Digest addUncompressed(Resolved image) throws IOException {
        ObjectNode index = PackageHeader.document(PackageHeader.INDEX);
        ArrayNode entries = index.putArray("manifests");
        for (Variant variant : image.variants()) {
            ObjectNode manifest = PackageHeader.document(PackageHeader.MANIFEST);
            manifest.set("config", add(CONFIG, variant.config()).descriptor());
            ArrayNode layers = manifest.putArray("layers");
            JsonNode original = variant.manifest().json().path("layers");
            for (int i = 0; i < original.size(); i++) {
                Blob layer = describe(original.get(i));
                if (!decompressed.containsKey(layer.digest())) {
                    decompressed.put(
                            layer.digest(), decompress(layer, image.client().layer(image.name(), original, i)));
                }
                layers.add(decompressed.get(layer.digest()).descriptor());
            }
            Blob added = add(manifest);
            if (!variant.platform().isObject()) {
                return added.digest();
            }
            entries.add(added.descriptor().set("platform", variant.platform()));
        }
        return add(index).digest();
    }

    private Blob decompress(Blob original, Path download) throws IOException {
        Path file = workspace.newFile();
        String hash;
        try (InputStream raw = Files.newInputStream(download);
                InputStream in = original.mediaType().endsWith("gzip") ? new GZIPInputStream(raw, 64 << 10) : raw;
                OutputStream out = Files.newOutputStream(file)) {
            hash = Sha256.copy(in, Long.MAX_VALUE, out);
        }
        Files.delete(download);
        Blob layer = new Blob(LAYER, new Digest(Digest.PREFIX + hash), Files.size(file), Form.INCLUDED);
        if (isNeeded(layer)) {
            addLayer(layer, file);
        }
        return layer;
    }

    private static Blob describe(JsonNode layer) {
        return new Blob(
                layer.path("mediaType").asString(""),
                new Digest(layer.path("digest").asString("")),
                layer.path("size").asLong(0),
                Form.INCLUDED);
    }

    /** Adds a blob of a complete package. The caller closes the content. */
    void addBlob(Blob blob, InputStream content) throws IOException {
        if (RegistryClient.MANIFESTS.contains(blob.mediaType())) {
            add(blob.mediaType(), content.readAllBytes());
        } else if (isNeeded(blob)) {
            Path file = workspace.newFile();
            Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
            addLayer(blob, file);
        }
    }

    /** Returns whether a layer must be added. If the site has it, records it as omitted. */
    private boolean isNeeded(Blob layer) {
        if (site.baseOf(layer.digest()).isPresent()) {
            blobs.putIfAbsent(layer.digest(), layer.as(Form.OMITTED));
            require(layer.digest());
        }
        return !blobs.containsKey(layer.digest());
    }

    private void addLayer(Blob layer, Path file) throws IOException {
        boolean patch = layer.mediaType().endsWith(".tar") && !site.pieces().isEmpty();
        Path member = patch ? workspace.newFile() : file;
        if (patch) {
            LayerPatch.write(file, site.pieces(), Files.newOutputStream(member)).forEach(this::require);
            Files.delete(file);
        }
        blobs.put(layer.digest(), patch ? layer.as(Form.PATCH) : layer);
        members.put(layer.digest(), member);
    }

    private void require(Digest blob) {
        bases.computeIfAbsent(site.baseOf(blob).orElseThrow(), name -> new TreeSet<>())
                .add(blob);
    }

    private Blob add(ObjectNode manifest) throws IOException {
        return add(manifest.path("mediaType").asString(""), StrictJson.MAPPER.writeValueAsBytes(manifest));
    }

    private Blob add(String mediaType, byte[] content) throws IOException {
        Blob blob = Blob.of(mediaType, content);
        blobs.put(blob.digest(), blob);
        members.put(blob.digest(), Files.write(workspace.newFile(), content));
        return blob;
    }

    PackageHeader.Contents contents() {
        return new PackageHeader.Contents(
                List.copyOf(blobs.values()),
                bases.entrySet().stream()
                        .map(base -> new PackageHeader.Base(base.getKey(), List.copyOf(base.getValue())))
                        .toList());
    }

    void write(PackageHeader header, OutputStream out) throws IOException {
        out.write(header.toTar());
        for (Blob blob : blobs.values()) {
            Path member = members.get(blob.digest());
            if (member != null) {
                out.write(PackageHeader.tarHeader(blob.path(), Files.size(member)));
                out.write(new byte[TarHeader.padding(Files.copy(member, out))]);
            }
        }
        new TarWriter(out).finish();
    }
}
