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

/** Content that comes in one request, its bytes being the body; or the rest of it; or many files as a tar archive. */
final class PlainUpload {
    /** RFC 9530 and, spelled the same for this hash, RFC 3230. */
    private static final Pattern SHA256 = Pattern.compile("(?i)(?:^|,)\\s*sha-256=:?([A-Za-z0-9+/]{43}=):?");

    /** From, last and all bytes; of an empty file curl says {@code bytes 0--1/0}. */
    private static final Pattern RANGE = Pattern.compile("(?i)bytes ([0-9]{1,18})-(-1|[0-9]{1,18})/([0-9]{1,18})");

    /** What curl -d and -F send: the first without line breaks, the second with more around it. */
    private static final List<String> FORMS = List.of("multipart/", "application/x-www-form-urlencoded");

    private final Uploads uploads;
    private final Catalog catalog;

    PlainUpload(Uploads uploads, Catalog catalog) {
        this.uploads = uploads;
        this.catalog = catalog;
    }

    void take(Exchange exchange) throws IOException {
        String media = exchange.header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        if (FORMS.stream().anyMatch(media::startsWith)) {
            throw new RefusedException(Refusal.UPLOAD_IS_FORM, "Its Content-Type is " + media);
        }
        if (exchange.flag("unpack")) {
            unpack(exchange);
        } else {
            takeFile(exchange);
        }
    }

    private void unpack(Exchange exchange) throws IOException {
        boolean named = ServletExchange.of(exchange).pathParameters().containsKey("id")
                || exchange.query("name").isPresent();
        if (named
                || expected(exchange).isPresent()
                || exchange.header("Content-Range").isPresent()) {
            throw Exchange.invalid("With unpack the archive names the files: send it whole, without name and digest");
        }
        Uploads.Unpacked unpacked = uploads.unpack(exchange.input(), exchange.actor());
        exchange.respond(
                201,
                new RestViews.Unpacked(
                        unpacked.items().stream().map(ContentItem::of).toList(), catalog.shortages(unpacked.added())));
    }

    private void takeFile(Exchange exchange) throws IOException {
        String name = name(exchange);
        Optional<Digest> expected = expected(exchange);
        long coming = ServletExchange.of(exchange).request().getContentLengthLong();
        Range range = range(exchange, coming);
        Uploads.Taken taken = uploads.take(
                new Uploads.Announced(name, range.length(), expected),
                range.from(),
                exchange.input(),
                exchange.actor());
        exchange.setHeader(
                "Location", RestContext.PATH + "/content/" + taken.item().digest());
        exchange.respond(201, new RestViews.Taken(ContentItem.of(taken.item()), catalog.shortages(taken.added())));
    }

    /**
     * What of a file the body is.
     *
     * @param length of the whole file, if it is known
     */
    private record Range(long from, OptionalLong length) {}

    /** The body is the rest of a file, from some byte to its end, or all of it. */
    private static Range range(Exchange exchange, long coming) throws RefusedException {
        Optional<String> header = exchange.header("Content-Range");
        if (header.isEmpty()) {
            return new Range(0, coming < 0 ? OptionalLong.empty() : OptionalLong.of(coming));
        }
        Matcher range = RANGE.matcher(header.get().strip());
        if (!range.matches()) {
            throw Exchange.invalid("Content-Range, expected: bytes FROM-LAST/ALL");
        }
        long from = Long.parseLong(range.group(1));
        long last = Long.parseLong(range.group(2));
        long all = Long.parseLong(range.group(3));
        if (last != all - 1 || coming >= 0 && coming != all - from) {
            throw Exchange.invalid("Content-Range names a part that does not go to the end of the file, or that is"
                    + " not as long as the body; to send a file in parts use tus");
        }
        return new Range(from, OptionalLong.of(all));
    }

    private static String name(Exchange exchange) throws RefusedException {
        String inPath = ServletExchange.of(exchange).pathParameters().get("id");
        if (inPath != null) {
            return inPath;
        }
        return exchange.query("name")
                .orElseThrow(() ->
                        new RefusedException(Refusal.CONTENT_NAME_INVALID, "Name it: PUT /uploads/NAME or ?name=NAME"));
    }

    private static Optional<Digest> expected(Exchange exchange) throws RefusedException {
        Optional<String> query = exchange.query("digest");
        if (query.isPresent()) {
            return Optional.of(ContentRoutes.digest(query.get()));
        }
        Optional<String> header = exchange.header("Repr-Digest").or(() -> exchange.header("Digest"));
        Matcher sha256 = SHA256.matcher(header.orElse(""));
        if (!sha256.find()) {
            return Optional.empty(); // none, or of another hash, which proves nothing here
        }
        byte[] hash = Base64.getDecoder().decode(sha256.group(1));
        return Optional.of(new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash)));
    }
}
