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

/** Verifies an audit log line by line, oldest first, in constant memory. Not thread-safe. */
public final class ChainCheck {
    private static final int MAX_PROBLEMS = 20;

    private final HostId host;
    private final List<AuditHead> heads;
    private final Set<AuditHead> seen = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private int omittedProblems; // the number of faults beyond the limit
    private long first;
    private long last;
    private long oldestRequired = 1; // the number of the oldest line that must exist
    private String hash = "";

    /**
     * Starts a check.
     *
     * @param heads the heads that the host has published
     */
    public ChainCheck(HostId host, Collection<AuditHead> heads) {
        this.host = host;
        this.heads = List.copyOf(heads);
    }

    /**
     * Checks the next line.
     *
     * @param raw the line as stored in the file, without its line feed
     */
    public void line(byte[] raw) {
        try {
            check(LineCodec.read(raw));
        } catch (IOException e) {
            addProblem("The line after line " + last + " cannot be parsed");
            last++;
            first = first == 0 ? last : first;
        }
        hash = Sha256.hex(raw);
    }

    private void check(StoredLine line) {
        AuditLine parsed = line.parsed();
        if (!parsed.host().equals(host)) {
            addProblem("Line " + parsed.number() + " belongs to another host: " + parsed.host());
        }
        if (first == 0) {
            begin(line);
        } else {
            if (parsed.number() != last + 1) {
                addProblem("Line " + last + " is followed by line " + parsed.number());
            }
            if (!line.prev().equals(hash)) {
                addProblem("Line %d does not match the hash of the previous line; one of the two was modified"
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
            addProblem("Line 1 refers to a previous line");
        }
    }

    private void dropped(String subject) {
        if (subject.matches("[0-9]{1,18}")) {
            oldestRequired = Math.max(oldestRequired, Long.parseLong(subject));
        }
    }

    private void addProblem(String fault) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(fault);
        } else {
            omittedProblems++;
        }
    }

    /** Returns the result. Call this once, after the last line. */
    public AuditVerdict verdict() {
        if (first > oldestRequired) {
            addProblem("The lines before line " + first + " are missing, and no deletion was logged");
        }
        List<String> headFaults = new ArrayList<>(); // always reported, since their number is bounded
        for (AuditHead head : missingHeads()) {
            String missing = "is missing: either the log was truncated or the host reported a line that it never"
                    + " wrote (%d of %d reported lines were found)";
            headFaults.add("Line %d, which was reported to this host at %s, %s"
                    .formatted(
                            head.number(),
                            head.heard(),
                            head.number() > last
                                    ? missing.formatted(seen.size(), heads.size())
                                    : "has changed: the log was rewritten"));
        }
        List<String> all = new ArrayList<>(problems);
        if (omittedProblems > 0) {
            all.add(omittedProblems + " more faults");
        }
        all.addAll(headFaults);
        return new AuditVerdict(host, first, last, last == 0 ? "" : hash, all);
    }

    /** Returns the heads that are missing from the log, ignoring those in files that rotation has deleted. */
    public List<AuditHead> missingHeads() {
        return heads.stream()
                .filter(head -> !seen.contains(head))
                .filter(head -> head.number() >= first)
                .toList();
    }
}
