package org.bowline.registry;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.jetty.ConnectionLimiter;
import org.bowline.base.json.Json;
import org.eclipse.jetty.http.ByteRange;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the specification's "Pull" and "Content Discovery" categories. Each request blocks its thread. */
final class RegistryHandler extends Handler.Abstract {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryHandler.class);
    private static final Pattern ROUTE = Pattern.compile("/v2/(.+)/(manifests|blobs|referrers|tags)/([^/]+)");
    private static final int BUFFER = 256 << 10; // bytes; fits in the processor's cache

    private final Images images;
    private final BlobLookup lookup;
    private final RegistryAccess access;
    private final ConnectionLimiter connections;
    private final Referrers referrers;
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>(); // direct; at most one per thread

    RegistryHandler(Images images, BlobLookup lookup, RegistryAccess access, ConnectionLimiter connections) {
        this.connections = connections;
        this.referrers = new Referrers(images, lookup);
        this.images = images;
        this.lookup = lookup;
        this.access = access;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        request.addIdleTimeoutListener(timeout -> false); // allow waiting for an image; stalled writes still fail
        response.getHeaders().put("Docker-Distribution-API-Version", "registry/2.0");
        response.getHeaders().put("X-Content-Type-Options", "nosniff");
        response.getHeaders().put("Content-Security-Policy", "sandbox"); // a manifest can claim to be text/html
        try {
            try {
                answer(request, response);
            } catch (RegistryException e) {
                refuse(response, e);
            }
            callback.succeeded();
        } catch (IOException e) {
            LOG.debug("The response to {} was aborted", request.getHttpURI(), e);
            callback.failed(e);
        }
        return true;
    }

    private static void refuse(Response response, RegistryException refusal) throws IOException {
        response.setStatus(refusal.status());
        if (refusal.status() == 401) {
            response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Basic realm=\"Bowline\"");
        }
        send(response, "application/json", refusal.body());
    }

    private void answer(Request request, Response response) throws IOException {
        authorize(request, response);
        if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD")) {
            response.getHeaders().put(HttpHeader.ALLOW, "GET, HEAD");
            throw new RegistryException(
                    405, "UNSUPPORTED", "This registry is read-only. Upload the image on the leader.");
        }
        String path = request.getHttpURI().getDecodedPath();
        if (path.equals("/v2/") || path.equals("/v2")) {
            send(response, "application/json", Map.of());
            return;
        }
        if (path.equals("/v2/_catalog")) {
            catalog(response);
            return;
        }
        Matcher route = ROUTE.matcher(path);
        if (!route.matches()
                || (route.group(2).equals("tags") && !route.group(3).equals("list"))) {
            throw new RegistryException(404, "UNSUPPORTED", "This registry has no such route.");
        }
        Repository repository = Repository.find(images, route.group(1), query(request, "ns"));
        String reference = route.group(3);
        switch (route.group(2)) {
            case "manifests" -> manifest(response, repository, reference);
            case "blobs" -> blob(response, lookup.awaitBlob(repository, digest(reference)));
            case "referrers" -> referrers.send(response, repository, digest(reference), query(request, "artifactType"));
            default -> tags(response, repository, route.group(1));
        }
    }

    /**
     * Checks access, and closes the connection if it is denied. Otherwise, a client could tie up a thread by sending
     * requests and never reading the responses.
     */
    private void authorize(Request request, Response response) throws RegistryException {
        try {
            access.require(request);
        } catch (RegistryException e) {
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
            throw e;
        }
        ConnectionLimiter.socket(request)
                .ifPresent(socket -> connections.protect(
                        socket, RegistryAccess.isLocal(socket.getRemoteSocketAddress()) ? "local" : "remote"));
    }

    private static Optional<String> query(Request request, String name) {
        return Optional.ofNullable(Request.extractQueryParameters(request).getValue(name));
    }

    private static Digest digest(String text) throws RegistryException {
        try {
            return new Digest(text);
        } catch (IllegalArgumentException e) {
            throw new RegistryException(400, "DIGEST_INVALID", "A digest must be 'sha256:' followed by 64 hex digits.");
        }
    }

    private void manifest(Response response, Repository repository, String reference) throws IOException {
        Digest digest = reference.contains(":") ? digest(reference) : repository.resolve(reference);
        BlobLookup.Found found = lookup.awaitManifest(repository, digest);
        String type = found.blob().manifestType().orElseThrow();
        send(response, type, found, 0, found.blob().size());
    }

    /** Sends a blob. If several ranges are requested, the whole blob is sent, which RFC 9110 permits. */
    private void blob(Response response, BlobLookup.Found found) throws IOException {
        long size = found.blob().size();
        String rangeHeader = response.getRequest().getHeaders().get(HttpHeader.RANGE);
        response.getHeaders().put(HttpHeader.ACCEPT_RANGES, "bytes");
        if (rangeHeader == null || !rangeHeader.startsWith("bytes=") || rangeHeader.contains(",")) {
            send(response, "application/octet-stream", found, 0, size);
            return;
        }
        List<ByteRange> ranges = ByteRange.parse(List.of(rangeHeader), size);
        if (ranges.isEmpty()) {
            response.getHeaders().put(HttpHeader.CONTENT_RANGE, ByteRange.toNonSatisfiableHeaderValue(size));
            throw new RegistryException(416, "SIZE_INVALID", "The blob is " + size + " bytes long.");
        }
        ByteRange range = ranges.get(0);
        response.setStatus(206);
        response.getHeaders().put(HttpHeader.CONTENT_RANGE, range.toHeaderValue(size));
        send(response, "application/octet-stream", found, range.first(), range.getLength());
    }

    private static void tags(Response response, Repository repository, String name) throws IOException {
        Page<String> page = new Page<>(response);
        repository.tags().forEach(tag -> page.offer(tag, tag));
        send(response, "application/json", Map.of("name", name, "tags", page.finish()));
    }

    /**
     * Lists the repositories. This endpoint is part of Docker's registry API rather than the OCI specification, and is
     * used by {@code crane catalog} and {@code oras repo ls}.
     */
    private void catalog(Response response) throws IOException {
        Page<String> page = new Page<>(response);
        Repository.paths(images).forEach(path -> page.offer(path, path));
        send(response, "application/json", Map.of("repositories", page.finish()));
    }

    private static void send(Response response, String type, Object value) throws IOException {
        byte[] bytes = Json.bytes(value);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, type).put(HttpHeader.CONTENT_LENGTH, bytes.length);
        Content.Sink.write(response, true, ByteBuffer.wrap(bytes));
    }

    /** If a disk read fails midway, fewer bytes are sent than announced, and Jetty closes the connection. */
    private void send(Response response, String type, BlobLookup.Found found, long from, long length)
            throws IOException {
        response.getHeaders()
                .put(HttpHeader.CONTENT_TYPE, type)
                .put(HttpHeader.CONTENT_LENGTH, length)
                .put(HttpHeader.ETAG, '"' + found.blob().digest().value() + '"')
                .put("Docker-Content-Digest", found.blob().digest().value());
        if (response.getRequest().getMethod().equals("HEAD")) {
            return;
        }
        ByteBuffer buffer = Objects.requireNonNullElseGet(buffers.poll(), () -> ByteBuffer.allocateDirect(BUFFER));
        try (ReadableByteChannel in = BulkInputStream.channel(images.open(found.archive(), found.blob(), from))) {
            for (long left = length; left > 0; ) {
                int count = in.read(buffer.clear().limit((int) Math.min(BUFFER, left)));
                if (count < 0) {
                    throw new EOFException(found.blob().digest() + " is truncated");
                }
                left -= count;
                Content.Sink.write(response, left == 0, buffer.flip());
            }
        } finally {
            buffers.add(buffer);
        }
    }
}
