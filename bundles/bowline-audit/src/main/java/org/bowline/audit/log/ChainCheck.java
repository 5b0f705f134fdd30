package org.bowline.audit.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.api.identity.HostId;
import org.bowline.audit.heads.AuditHead;
import org.bowline.base.hash.Sha256;

/** Checks a log line by line, the oldest first, in little memory. Not safe for use by several threads. */
public final class ChainCheck {
    private static final int MOST_FAULTS = 20;

    private final HostId host;
    private final List<AuditHead> heads;
    private final Set<AuditHead> seen = new HashSet<>();
    private final List<String> faults = new ArrayList<>();
    private int unnamed; // faults over the most
    private long first;
    private long last;
    private long kept = 1; // the oldest line that must be there
    private String hash = "";

    /**
     * Begins a check.
     *
     * @param heads what that host was heard to say of its newest line
     */
    public ChainCheck(HostId host, Collection<AuditHead> heads) {
        this.host = host;
        this.heads = List.copyOf(heads);
    }

    /**
     * The next line.
     *
     * @param raw as it is in the file, without its line feed
     */
    public void line(byte[] raw) {
        try {
            check(LineCodec.read(raw));
        } catch (IOException e) {
            fault("What follows line " + last + " cannot be read as a line");
            last++;
            first = first == 0 ? last : first;
        }
        hash = Sha256.hex(raw);
    }

    private void check(StoredLine line) {
        AuditLine parsed = line.parsed();
        if (!parsed.host().equals(host)) {
            fault("Line " + parsed.number() + " is of another host: " + parsed.host());
        }
        if (first == 0) {
            begin(line);
        } else {
            if (parsed.number() != last + 1) {
                fault("Line " + last + " is followed by line " + parsed.number());
            }
            if (!line.prev().equals(hash)) {
                fault("Line %d names another hash than that of the line before it: one of both was changed"
                        .formatted(parsed.number()));
            }
        }
        last = parsed.number();
        for (AuditHead head : heads) {
            if (head.number() == last && head.hash().equals(parsed.hash())) {
                seen.add(head);
            }
        }
        if (parsed.event().action().equals(LineCodec.DROPPED)) {
            dropped(parsed.event().subject());
        }
    }

    private void begin(StoredLine line) {
        first = line.parsed().number();
        if (first == 1 && !line.prev().equals(LineCodec.NO_LINE)) {
            fault("Line 1 names a line before it");
        }
    }

    private void dropped(String subject) {
        if (subject.matches("[0-9]{1,18}")) {
            kept = Math.max(kept, Long.parseLong(subject));
        }
    }

    private void fault(String fault) {
        if (faults.size() < MOST_FAULTS) {
            faults.add(fault);
        } else {
            unnamed++;
        }
    }

    /** What was found; call it once, at the end. */
    public AuditVerdict verdict() {
        if (first > kept) {
            fault("The lines before number " + first + " are missing, and no line says why");
        }
        List<String> ofHeads = new ArrayList<>(); // never behind the others: they are bounded
        for (AuditHead head : broken()) {
            String missing = "is not there: the log was cut, or that host said a line that it never had;"
                    + " %d of %d such lines are there";
            ofHeads.add("Line %d, which this host was told of on %s, %s"
                    .formatted(
                            head.number(),
                            head.heard(),
                            head.number() > last
                                    ? missing.formatted(seen.size(), heads.size())
                                    : "is another one now: the log was rewritten"));
        }
        List<String> all = new ArrayList<>(faults);
        if (unnamed > 0) {
            all.add(unnamed + " more faults");
        }
        all.addAll(ofHeads);
        return new AuditVerdict(host, first, last, last == 0 ? "" : hash, all);
    }

    /** The heads that should be in it and are not; those of files that were dropped may. */
    public List<AuditHead> broken() {
        return heads.stream()
                .filter(head -> !seen.contains(head))
                .filter(head -> head.number() >= first)
                .toList();
    }
}
