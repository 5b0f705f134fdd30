package org.bowline.rest;

import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditSearch;
import org.bowline.api.identity.HostId;
import org.bowline.spi.rest.Exchange;

/**
 * The query parameters of {@code GET /audit}.
 *
 * @param limit the maximum number of records, or empty if the request does not specify one
 * @param before if present, only records older than this time are returned
 */
record AuditQuery(AuditSearch search, Optional<Integer> limit, Optional<Instant> before) {
    private static final int DEFAULT_LIMIT = 50;

    /**
     * Parses the query parameters of a request.
     *
     * @param self the id of this host
     */
    static AuditQuery of(Exchange exchange, HostId self) throws RefusedException {
        String host = exchange.query("host").orElse("self");
        boolean local = host.equals("self") || host.equals(self.value());
        Optional<String> limit = exchange.query("most");
        Optional<String> before = exchange.query("before");
        Optional<String> outcome = exchange.query("outcome");
        AuditSearch search = new AuditSearch(
                !local,
                local || host.equals("all") ? Optional.empty() : Optional.of(host(host)),
                exchange.query("action"),
                exchange.query("actor"),
                outcome.isPresent() ? Optional.of(outcome(outcome.get())) : Optional.empty());
        return new AuditQuery(
                search,
                limit.isPresent() ? Optional.of(number(limit.get())) : Optional.empty(),
                before.isPresent() ? Optional.of(time(before.get())) : Optional.empty());
    }

    private static HostId host(String text) throws RefusedException {
        try {
            return new HostId(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "'host' must be self, all or a host id", e);
        }
    }

    private static int number(String text) throws RefusedException {
        int number = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > AuditSearch.MAX_PAGE_SIZE) {
            throw Exchange.invalid("The 'most' parameter must be a number from 1 to " + AuditSearch.MAX_PAGE_SIZE);
        }
        return number;
    }

    private static Instant time(String text) throws RefusedException {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw Exchange.invalid("The 'before' parameter must be a timestamp such as 2026-01-31T08:00:00Z");
        }
    }

    private static AuditEvent.Outcome outcome(String text) throws RefusedException {
        return Arrays.stream(AuditEvent.Outcome.values())
                .filter(value -> value.name().toLowerCase(Locale.ROOT).equals(text))
                .findFirst()
                .orElseThrow(() -> Exchange.invalid("The 'outcome' parameter must be done, refused or failed"));
    }

    AuditSearch.Result page(Audit audit) throws IOException {
        return search.find(audit, limit.orElse(DEFAULT_LIMIT), before);
    }
}
