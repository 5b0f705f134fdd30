package org.bowline.audit.log;

import java.time.Instant;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;

/**
 * A sequence of lines that could not be written.
 *
 * @param lines the number of lost lines
 * @param from the time of the first lost line
 * @param to the time of the last lost line
 * @param cause why the first write failed
 */
public record LostLines(long lines, Instant from, Instant to, String cause) {
    static LostLines begin(Instant now, String cause) {
        return new LostLines(1, now, now, cause);
    }

    LostLines another(Instant now) {
        return new LostLines(lines + 1, from, now, cause);
    }

    AuditEvent event() {
        String detail = "%s could not be written between %s and %s: %s"
                .formatted(lines == 1 ? "1 line" : lines + " lines", from, to, cause);
        return new AuditEvent(Actor.SYSTEM, LineCodec.GAP, "", AuditEvent.Outcome.FAILED, "", detail);
    }
}
