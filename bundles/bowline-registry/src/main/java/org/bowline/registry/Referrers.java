package org.bowline.registry;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the referrers API. The annotations of each manifest are copied from the archive to the response without being
 * parsed or held in memory. Thread-safe; calls block on disk and network I/O.
 */
final class Referrers {

    private static final String INDEX = "application/vnd.oci.image.index.v1+json";
    private static final String START = "{\"schemaVersion\":2,\"mediaType\":\"" + INDEX + "\",\"manifests\":[";
    private static final int MAX_PAGE = 4 << 20; // bytes; clients refuse a larger index
    private static final int MAX_DESCRIPTOR = 700; // bytes without annotations: two media types, a digest and a size
    private static final int BUFFER = 32 << 10; // bytes

    private final Images images;
    private final BlobLookup lookup;

    Referrers(Images images, BlobLookup lookup) {
        this.images = images;
        this.lookup = lookup;
    }

    /** Sends one page of the manifests on this host that are attached to the subject. */
    void send(Response response, Repository repository, Digest subject, Optional<String> artifactType)
            throws IOException {
        Page<BlobLookup.Found> page = new Page<>(response);
        for (CatalogItem archive : repository.archives()) {
            for (Images.Blob blob : lookup.blobs(archive).values()) {
                blob.referrer()
                        .filter(referrer -> referrer.subject().equals(subject))
                        .filter(referrer -> artifactType
                                .map(referrer.artifactType()::equals)
                                .orElse(true))
                        .ifPresent(referrer -> page.offer(blob.digest().value(), new BlobLookup.Found(archive, blob)));
            }
        }
        List<BlobLookup.Found> all = page.values();
        long bytes = all.stream().mapToLong(Referrers::maxLength).sum();
        for (int count = all.size(); count > 1 && bytes > MAX_PAGE; count--) {
            bytes -= maxLength(page.dropLast());
        }
        artifactType.ifPresent(type -> response.getHeaders().put("OCI-Filters-Applied", "artifactType"));
        write(response, page.finish());
    }

    private static long maxLength(BlobLookup.Found manifest) {
        return MAX_DESCRIPTOR + referrer(manifest).annotationsLength();
    }

    private static Images.Referrer referrer(BlobLookup.Found manifest) {
        return manifest.blob().referrer().orElseThrow();
    }

    /**
     * Writes the response. The content length is sent because some clients require it. If a disk read fails, Jetty
     * closes the connection.
     */
    private void write(Response response, List<BlobLookup.Found> manifests) throws IOException {
        long length = START.length() + Math.max(0L, manifests.size() - 1) + "]}".length();
        for (BlobLookup.Found manifest : manifests) {
            length += descriptorStart(manifest).length + referrer(manifest).annotationsLength() + "}".length();
        }
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, INDEX).put(HttpHeader.CONTENT_LENGTH, length);
        OutputStream out = new BufferedOutputStream(Content.Sink.asOutputStream(response), BUFFER);
        byte[] buffer = new byte[BUFFER];
        out.write(utf8(START));
        for (int i = 0; i < manifests.size(); i++) {
            out.write(utf8(i == 0 ? "" : ","));
            out.write(descriptorStart(manifests.get(i)));
            copyAnnotations(manifests.get(i), buffer, out);
            out.write('}');
        }
        out.write(utf8("]}"));
        out.close();
    }

    /** Returns the start of the descriptor, up to but not including the annotations value and the closing brace. */
    private static byte[] descriptorStart(BlobLookup.Found manifest) {
        Images.Blob blob = manifest.blob();
        ObjectNode descriptor = JsonNodeFactory.instance
                .objectNode()
                .put("mediaType", blob.manifestType().orElseThrow())
                .put("digest", blob.digest().value())
                .put("size", blob.size());
        if (!referrer(manifest).artifactType().isEmpty()) {
            descriptor.put("artifactType", referrer(manifest).artifactType());
        }
        String json = descriptor.toString();
        return utf8(json.substring(0, json.length() - 1)
                + (referrer(manifest).annotationsLength() > 0 ? ",\"annotations\":" : ""));
    }

    private void copyAnnotations(BlobLookup.Found manifest, byte[] buffer, OutputStream out) throws IOException {
        Images.Referrer referrer = referrer(manifest);
        if (referrer.annotationsLength() == 0) {
            return;
        }
        try (InputStream in = images.open(manifest.archive(), manifest.blob(), referrer.annotationsOffset())) {
            for (long left = referrer.annotationsLength(); left > 0; ) {
                int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
                if (count < 0) {
                    throw new EOFException(manifest.blob().digest() + " is truncated");
                }
                out.write(buffer, 0, count);
                left -= count;
            }
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
