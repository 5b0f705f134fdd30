package org.bowline.shell.diag;

import java.io.IOException;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.shell.ColouredText;

/**
 * The result of verifying one host's audit log.
 *
 * @param host the host id
 * @param name the host name
 * @param first the number of the oldest retained entry
 * @param last the number of the newest entry; 0 if the log is empty
 * @param head the hash of the newest entry, in hex
 * @param faults the problems found, one sentence each
 * @param unread why the log could not be read; empty on success
 */
record AuditVerifyResult(
        HostId host, String name, long first, long last, String head, List<String> faults, String unread) {
    static AuditVerifyResult of(Audit audit, HostRow row) {
        try {
            AuditVerdict read = audit.verify(row.id());
            return new AuditVerifyResult(
                    row.id(), row.name(), read.first(), read.last(), read.head(), read.faults(), "");
        } catch (IOException e) {
            return new AuditVerifyResult(row.id(), row.name(), 0, 0, "", List.of(), cause(e));
        }
    }

    private static String cause(IOException thrown) {
        return thrown instanceof RefusedException refused
                ? refused.refusal().title() + ": " + refused.detail()
                : thrown.toString();
    }

    /** Whether the log could be read and has no faults. */
    boolean intact() {
        return unread.isEmpty() && faults.isEmpty();
    }

    ColouredText state() {
        return ColouredText.state(intact() ? "intact" : unread.isEmpty() ? "damaged" : "unreadable", intact(), false);
    }

    /** Returns all problems as a single string. */
    String problem() {
        return unread.isEmpty() ? String.join(" ", faults) : unread;
    }
}
