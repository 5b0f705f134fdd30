package org.bowline.content.sync;

import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Entry;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestIdentity;

/**
 * Creates numbered catalog entries. An entry's digest starts with its number, and its revision is ten times its number.
 */
final class CatalogEntries {
    static final Actor ADMIN = new Actor("admin", "rest");

    static final TestIdentity IDENTITY = new TestIdentity(); // the leader's identity
    static final HostId LEADER = IDENTITY.id();

    private CatalogEntries() {}

    static Digest digest(int number) {
        return new Digest(Digest.PREFIX + String.format("%06x", number) + "0".repeat(58));
    }

    static Entry<CatalogItem> entry(int number) {
        return entry(number, 100, digest(number));
    }

    static Entry<CatalogItem> entry(int number, long size, Digest manifest) {
        return entry(number, size, manifest, Kind.FILE);
    }

    static Entry<CatalogItem> entry(int number, long size, Digest manifest, Kind kind) {
        CatalogItem item = new CatalogItem(
                digest(number),
                "bundle " + number,
                1,
                size,
                kind,
                manifest,
                ADMIN,
                LEADER,
                Instant.EPOCH,
                List.of(),
                List.of(),
                0,
                "");
        return new Entry<>(item, number * 10L, ADMIN, LEADER, Instant.EPOCH);
    }
}
