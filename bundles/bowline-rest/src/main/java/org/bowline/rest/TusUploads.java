package org.bowline.rest;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Uploads;
import org.bowline.rest.auth.SignInAudit;
import org.bowline.rest.http.Problem;
import org.bowline.rest.http.RestContext;
import org.bowline.spi.rest.Exchange;

/**
 * Resumable uploads by tus 1.0.0 (tus.io/protocols/resumable-upload): core, creation, termination, checksum. The last
 * part answers once the content is the group's. Safe for use by any thread.
 */
final class TusUploads {
    private static final String VERSION = "1.0.0";
    static final String MEDIA_TYPE = "application/offset+octet-stream";
    private static final int CHECKSUM_MISMATCH = 460;
    private static final int REMEMBERED = 100;

    /** What is said when an upload begins. */
    record Begun(List<Catalog.Shortage> noSpaceOn) {}

    private final Uploads uploads;
    private final Catalog catalog;
    private final SignInAudit records;

    /** What ended lately, so that a sender whose last answer was lost learns that it is done. */
    private final Map<String, CatalogItem> ended = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, CatalogItem> oldest) {
            return size() > REMEMBERED;
        }
    });

    TusUploads(Uploads uploads, Catalog catalog, SignInAudit records) {
        this.uploads = uploads;
        this.catalog = catalog;
        this.records = records;
    }

    void options(Exchange exchange) {
        exchange.setHeader("Tus-Resumable", VERSION);
        exchange.setHeader("Tus-Version", VERSION);
        exchange.setHeader("Tus-Extension", "creation,termination,checksum");
        exchange.setHeader("Tus-Checksum-Algorithm", UploadPart.ALGORITHM);
    }

    void create(Exchange exchange) throws IOException {
        begin(exchange);
        long length = number(exchange, "Upload-Length");
        String name = name(exchange.header("Upload-Metadata").orElse(""));
        Uploads.Upload upload = uploads.create(name, OptionalLong.of(length), exchange.actor());
        finishIfWhole(upload); // an empty one has no last part
        exchange.setHeader("Location", RestContext.PATH + "/uploads/" + upload.id());
        exchange.setHeader("Upload-Offset", "0");
        exchange.respond(201, new Begun(catalog.shortages(length)));
    }

    void offset(Exchange exchange) throws IOException {
        begin(exchange);
        String id = exchange.pathParameter("id");
        CatalogItem done = ended.get(id);
        Optional<Uploads.Upload> upload = Optional.empty();
        if (done == null) {
            upload = Optional.of(find(exchange));
            finishIfWhole(upload.get()); // else nobody would: all here means done to its sender
            done = ended.get(upload.get().id());
        }
        long offset = done != null ? done.size() : upload.orElseThrow().offset();
        OptionalLong length = done != null
                ? OptionalLong.of(done.size())
                : upload.orElseThrow().length();
        exchange.setHeader("Upload-Offset", Long.toString(offset));
        length.ifPresent(all -> exchange.setHeader("Upload-Length", Long.toString(all)));
        exchange.setStatus(200);
    }

    void append(Exchange exchange) throws IOException {
        begin(exchange);
        String id = exchange.pathParameter("id");
        long offset = number(exchange, "Upload-Offset");
        if (exchange.header("Content-Range").isPresent()) {
            throw Exchange.invalid("By tus Upload-Offset says where a part goes, not Content-Range");
        }
        if (!MEDIA_TYPE.equals(exchange.header("Content-Type").orElse(""))) {
            throw Exchange.invalid("The body is not " + MEDIA_TYPE);
        }
        CatalogItem done = ended.get(id);
        if (done != null && offset == done.size()) {
            exchange.setHeader("Upload-Offset", Long.toString(offset));
            return;
        }
        try (InputStream part = UploadPart.open(exchange)) {
            Uploads.Upload upload = uploads.append(id, offset, part);
            finishIfWhole(upload);
            exchange.setHeader("Upload-Offset", Long.toString(upload.offset()));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.CHECKSUM_MISMATCH) {
                throw e;
            }
            exchange.respond(CHECKSUM_MISMATCH, Problem.of(e).withStatus(CHECKSUM_MISMATCH));
        }
    }

    private void finishIfWhole(Uploads.Upload upload) throws IOException {
        if (upload.length().isPresent() && upload.offset() == upload.length().getAsLong()) {
            ended.put(upload.id(), uploads.finish(upload.id(), Optional.empty()));
        }
    }

    void cancel(Exchange exchange) throws IOException {
        begin(exchange);
        Uploads.Upload upload = find(exchange);
        uploads.cancel(upload.id());
        records.record(AuditEvent.done(exchange.actor(), "content.cancel", "", upload.name()));
    }

    private static void begin(Exchange exchange) throws IOException {
        exchange.setHeader("Tus-Resumable", VERSION);
        String version = exchange.header("Tus-Resumable").orElse(VERSION);
        if (!version.equals(VERSION)) {
            exchange.setHeader("Tus-Version", VERSION);
            throw Exchange.invalid("tus " + version + ", expected " + VERSION);
        }
    }

    /** By its id; what came in one request and broke off by its name, for the one who sent it. */
    private Uploads.Upload find(Exchange exchange) throws RefusedException {
        String id = exchange.pathParameter("id");
        return uploads.find(id)
                .or(() -> uploads.kept(id, exchange.actor()))
                .orElseThrow(() -> new RefusedException(Refusal.UPLOAD_UNKNOWN, "This host has no such upload"));
    }

    private static long number(Exchange exchange, String header) throws RefusedException {
        String text = exchange.header(header).orElse("");
        if (!text.matches("[0-9]{1,18}")) {
            throw Exchange.invalid(header + " is not a number of bytes");
        }
        return Long.parseLong(text);
    }

    /** The value of {@code filename} or {@code name}: pairs of a key and base64, with commas. */
    private static String name(String metadata) throws RefusedException {
        for (String pair : metadata.split(",")) {
            String[] parts = pair.strip().split(" ");
            if (parts.length == 2 && (parts[0].equals("filename") || parts[0].equals("name"))) {
                try {
                    byte[] name = Base64.getDecoder().decode(parts[1]);
                    return new String(name, StandardCharsets.UTF_8);
                } catch (IllegalArgumentException e) {
                    throw new RefusedException(Refusal.CONTENT_NAME_INVALID, "Its metadata is not base64", e);
                }
            }
        }
        throw new RefusedException(Refusal.CONTENT_NAME_INVALID, "Upload-Metadata has no filename");
    }
}
