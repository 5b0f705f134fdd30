package org.bowline.testkit;

import org.bowline.api.pairing.HostRow;

/** Variants of a row in the table of hosts. */
public final class TestRows {
    private TestRows() {}

    /** Returns a copy with another health, such as {@code unreachable}. */
    public static HostRow withHealth(HostRow row, String state, String reason) {
        return row.withHealth(new HostRow.Cell(state, 100, reason, ""));
    }

    /** Returns a copy with another state of its content, such as {@code syncing}. */
    public static HostRow withContent(HostRow row, String state, String reason) {
        return copy(row, new HostRow.Cell(state, 100, reason, ""), row.version());
    }

    /** Returns a copy with another version of the agent. */
    public static HostRow withVersion(HostRow row, String version) {
        return copy(row, row.content(), version);
    }

    private static HostRow copy(HostRow row, HostRow.Cell content, String version) {
        return new HostRow(
                row.id(),
                row.name(),
                row.addresses(),
                row.uiPort(),
                row.leader(),
                row.role(),
                row.status(),
                content,
                row.health(),
                version,
                row.lastContact(),
                row.self(),
                row.clock(),
                row.moved(),
                row.cannotUnlink(),
                row.cannotForget(),
                row.resources());
    }
}
