package org.bowline.spi.shell;

import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;

/**
 * Finds linked hosts by what people call them.
 *
 * @param rows of the table of hosts
 */
public record LinkedHosts(List<HostRow> rows) {
    /** The name of that host; its id if it is in no table. */
    public String name(HostId host) {
        return rows.stream()
                .filter(row -> row.id().equals(host))
                .map(HostRow::name)
                .findFirst()
                .orElse(host.value());
    }

    /** This host. */
    public HostRow self() throws RefusedException {
        return rows.stream()
                .filter(HostRow::self)
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.HOST_UNKNOWN, "This host is in no table yet."));
    }

    /**
     * The one host of that id, name or address. An id always means its host, whatever others are called.
     *
     * @throws UsageException if several are called so
     */
    public HostRow named(String wanted) throws RefusedException, UsageException {
        List<HostRow> found =
                rows.stream().filter(row -> row.id().value().equals(wanted)).toList();
        if (found.isEmpty()) {
            found = rows.stream()
                    .filter(row -> row.name().equals(wanted) || row.addresses().contains(wanted))
                    .toList();
        }
        if (found.size() > 1) {
            throw new UsageException(
                    found.size() + " hosts are called " + wanted + ": use the id (link:hosts -c name,id).");
        }
        if (found.isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "There is no " + wanted + ".");
        }
        return found.get(0);
    }
}
