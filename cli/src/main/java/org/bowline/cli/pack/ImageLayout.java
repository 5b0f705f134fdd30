package org.bowline.cli.pack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects images, and writes them as an OCI Image Layout (image-spec 1.1). Not thread-safe. */
final class ImageLayout {
    static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    static final String INDEX = "application/vnd.oci.image.index.v1+json";

    private final Workspace workspace;
    private final Map<String, Path> blobs = new TreeMap<>(); // by digest
    private final Map<String, Descriptor> images = new TreeMap<>(); // by name

    /**
     * A reference to a blob.
     *
     * @param digest {@code sha256:} and 64 hex digits
     * @param size the size in bytes
     */
    record Descriptor(String mediaType, String digest, long size) {}

    ImageLayout(Workspace workspace) {
        this.workspace = workspace;
    }

    /** Adds a file as a blob. The file must remain until the layout has been written. */
    Descriptor addBlob(String mediaType, Path file) throws IOException {
        Descriptor blob = new Descriptor(mediaType, "sha256:" + Sha256.hex(file), Files.size(file));
        blobs.put(blob.digest(), file);
        return blob;
    }

    Descriptor addBlob(String mediaType, byte[] content) throws IOException {
        return addBlob(mediaType, Files.write(workspace.newFile(), content));
    }

    /** Lists a manifest, whose blobs have been added, under a full name such as {@code example.com/app:1}. */
    void addImage(String name, Descriptor manifest) {
        images.put(name, manifest);
    }

    /** Writes the layout at the root of an archive. The order in which images were added has no effect. */
    void writeTo(TarWriter tar) throws IOException {
        ObjectNode index =
                StrictJson.MAPPER.createObjectNode().put("schemaVersion", 2).put("mediaType", INDEX);
        ArrayNode manifests = index.putArray("manifests");
        images.forEach((name, manifest) -> {
            ObjectNode entry = StrictJson.MAPPER.valueToTree(manifest);
            entry.putObject("annotations")
                    .put("io.containerd.image.name", name)
                    .put("org.opencontainers.image.ref.name", name);
            manifests.add(entry);
        });
        tar.addFile("oci-layout", StrictJson.MAPPER.writeValueAsBytes(Map.of("imageLayoutVersion", "1.0.0")));
        tar.addFile("index.json", StrictJson.MAPPER.writeValueAsBytes(index));
        for (Map.Entry<String, Path> blob : blobs.entrySet()) {
            tar.addFile("blobs/" + blob.getKey().replace(':', '/'), blob.getValue());
        }
    }
}
