package org.bowline.audit.heads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects which of a host's heads to retain: the newest one, older ones at exponentially increasing distances (a factor
 * of four apart), and some that were not found during verification. A jump of more than {@value #JUMP} lines, which is
 * more than a log can hold, starts a new series. As a result, a forged line number cannot evict earlier heads, no
 * matter how large it is.
 */
final class RetainedHeads {
    static final int MAX_HEADS = 33; // per series: one for each distance
    static final long JUMP = 1_000_000;
    private static final int MAX_SERIES = 4; // a head that would start another series is dropped
    private static final int MAX_MISSED = 8; // the earliest ones are retained

    private static final Comparator<AuditHead> ORDER =
            Comparator.comparingLong(AuditHead::number).thenComparing(AuditHead::heard);

    private RetainedHeads() {}

    /** Returns the list with the new head added and redundant heads removed. */
    static List<AuditHead> with(List<AuditHead> heads, AuditHead next) {
        if (heads.stream().anyMatch(next::sameLine)) {
            return heads;
        }
        List<AuditHead> all =
                Stream.concat(heads.stream(), Stream.of(next)).sorted(ORDER).toList();
        List<List<AuditHead>> rows =
                rows(all.stream().filter(head -> !head.missed()).toList());
        if (rows.size() > MAX_SERIES) {
            return heads;
        }
        Stream<AuditHead> missed = all.stream()
                .filter(AuditHead::missed)
                .sorted(Comparator.comparing(AuditHead::heard))
                .limit(MAX_MISSED);
        Stream<AuditHead> thin = rows.stream().flatMap(row -> thin(row).stream());
        return Stream.concat(missed, thin).sorted(ORDER).toList();
    }

    private static List<List<AuditHead>> rows(List<AuditHead> byAge) {
        List<List<AuditHead>> rows = new ArrayList<>();
        long last = 0;
        for (AuditHead head : byAge) {
            if (rows.isEmpty() || head.number() - last > JUMP) {
                rows.add(new ArrayList<>());
            }
            rows.get(rows.size() - 1).add(head);
            last = head.number();
        }
        return rows;
    }

    /** Keeps only the oldest head in each distance bucket. */
    private static List<AuditHead> thin(List<AuditHead> row) {
        long newest = row.get(row.size() - 1).number();
        Set<Integer> distances = new HashSet<>();
        return row.stream()
                .filter(head -> distances.add(distance(newest - head.number())))
                .toList();
    }

    /** Returns the distance bucket: 0 for the newest line, 1 for up to 3 lines, 2 for up to 15, and so on. */
    private static int distance(long lines) {
        return lines == 0 ? 0 : 1 + (63 - Long.numberOfLeadingZeros(lines)) / 2;
    }
}
