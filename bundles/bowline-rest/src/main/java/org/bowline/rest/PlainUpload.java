package org.bowline.rest;

import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Uploads;
import org.bowline.rest.http.RestContext;
import org.bowline.rest.http.ServletExchange;
import org.bowline.spi.rest.Exchange;

/**
 * Handles single-request uploads. The body is a whole file, the remainder of an interrupted upload, or a tar archive of
 * files.
 */
final class PlainUpload {
    /** Matches a SHA-256 digest in the header syntax of RFC 9530 or RFC 3230. */
    private static final Pattern SHA256 = Pattern.compile("(?i)(?:^|,)\\s*sha-256=:?([A-Za-z0-9+/]{43}=):?");

    /** Matches the first byte, last byte and total size. For an empty file, curl sends {@code bytes 0--1/0}. */
    private static final Pattern RANGE = Pattern.compile("(?i)bytes ([0-9]{1,18})-(-1|[0-9]{1,18})/([0-9]{1,18})");

    /**
     * The media types that curl sends with -F and -d. Both options corrupt a file: -F wraps it in a form, and -d strips
     * line breaks.
     */
    private static final List<String> FORMS = List.of("multipart/", "application/x-www-form-urlencoded");

    private final Uploads uploads;
    private final Catalog catalog;

    PlainUpload(Uploads uploads, Catalog catalog) {
        this.uploads = uploads;
        this.catalog = catalog;
    }

    void upload(Exchange exchange) throws IOException {
        String media = exchange.header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        if (FORMS.stream().anyMatch(media::startsWith)) {
            throw new RefusedException(Refusal.UPLOAD_IS_FORM, "The request's Content-Type is " + media);
        }
        if (exchange.flag("unpack")) {
            unpack(exchange);
        } else {
            uploadFile(exchange);
        }
    }

    private void unpack(Exchange exchange) throws IOException {
        boolean named = ServletExchange.of(exchange).pathParameters().containsKey("id")
                || exchange.query("name").isPresent();
        if (named
                || expected(exchange).isPresent()
                || exchange.header("Content-Range").isPresent()) {
            throw Exchange.invalid("With 'unpack', send the whole archive in one request, without a name or digest");
        }
        Uploads.UnpackResult unpacked = uploads.unpack(exchange.input(), exchange.actor());
        exchange.respond(
                201,
                new RestViews.Unpacked(
                        unpacked.items().stream().map(ContentItem::of).toList(), catalog.shortages(unpacked.added())));
    }

    private void uploadFile(Exchange exchange) throws IOException {
        String name = name(exchange);
        Optional<Digest> expected = expected(exchange);
        long bodyLength = ServletExchange.of(exchange).request().getContentLengthLong();
        Range range = range(exchange, bodyLength);
        Uploads.UploadResult taken = uploads.upload(
                new Uploads.FileMetadata(name, range.length(), expected),
                range.from(),
                exchange.input(),
                exchange.actor());
        exchange.setHeader(
                "Location", RestContext.PATH + "/content/" + taken.item().digest());
        exchange.respond(201, new RestViews.Uploaded(ContentItem.of(taken.item()), catalog.shortages(taken.added())));
    }

    /**
     * The position of the request body within the file.
     *
     * @param length the size of the whole file, if known
     */
    private record Range(long from, OptionalLong length) {}

    /** Parses {@code Content-Range}. The body must be either the whole file or everything from an offset to the end. */
    private static Range range(Exchange exchange, long bodyLength) throws RefusedException {
        Optional<String> header = exchange.header("Content-Range");
        if (header.isEmpty()) {
            return new Range(0, bodyLength < 0 ? OptionalLong.empty() : OptionalLong.of(bodyLength));
        }
        Matcher range = RANGE.matcher(header.get().strip());
        if (!range.matches()) {
            throw Exchange.invalid("Content-Range must have the form 'bytes FIRST-LAST/TOTAL'");
        }
        long from = Long.parseLong(range.group(1));
        long last = Long.parseLong(range.group(2));
        long total = Long.parseLong(range.group(3));
        if (last != total - 1 || (bodyLength >= 0 && bodyLength != total - from)) {
            throw Exchange.invalid("Content-Range must extend to the end of the file and match the length of the body."
                    + " To upload a file in parts, use tus");
        }
        return new Range(from, OptionalLong.of(total));
    }

    private static String name(Exchange exchange) throws RefusedException {
        String inPath = ServletExchange.of(exchange).pathParameters().get("id");
        if (inPath != null) {
            return inPath;
        }
        return exchange.query("name")
                .orElseThrow(() -> new RefusedException(
                        Refusal.CONTENT_NAME_INVALID, "The upload has no name. Use PUT /uploads/NAME or ?name=NAME"));
    }

    private static Optional<Digest> expected(Exchange exchange) throws RefusedException {
        Optional<String> query = exchange.query("digest");
        if (query.isPresent()) {
            return Optional.of(ContentRoutes.digest(query.get()));
        }
        Optional<String> header = exchange.header("Repr-Digest").or(() -> exchange.header("Digest"));
        Matcher sha256 = SHA256.matcher(header.orElse(""));
        if (!sha256.find()) {
            return Optional.empty(); // no digest was given, or its algorithm is not supported
        }
        byte[] hash = Base64.getDecoder().decode(sha256.group(1));
        return Optional.of(new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash)));
    }
}
