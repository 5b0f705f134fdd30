package org.bowline.content;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.content.CatalogItem;
import org.bowline.base.hash.Sha256;

/**
 * A compact summary of the digests and names in a group's catalog. On the wire, each pair of digest and name is encoded
 * as the first 8 bytes of its SHA-256. Immutable.
 */
final class NameInventory {
    /**
     * Limits the inventory to 1 MiB. Any names beyond the limit are omitted, so the joining host treats them as missing
     * and offers them.
     */
    private static final int MAX_NAMES = (1 << 20) / Long.BYTES;

    private final long[] sorted;

    /** Accepts arbitrary input. At worst, invalid input makes this host offer too many or too few items. */
    NameInventory(byte[] encoded) {
        LongBuffer fingerprints = ByteBuffer.wrap(encoded).asLongBuffer();
        sorted = new long[fingerprints.remaining()];
        fingerprints.get(sorted);
        Arrays.sort(sorted);
    }

    static byte[] encode(List<CatalogItem> items) {
        long[] fingerprints = items.stream()
                .flatMap(item -> item.splitByName().stream())
                .limit(MAX_NAMES)
                .mapToLong(NameInventory::fingerprint)
                .toArray();
        ByteBuffer encoded = ByteBuffer.allocate(fingerprints.length * Long.BYTES);
        encoded.asLongBuffer().put(fingerprints);
        return encoded.array();
    }

    /** Returns the items that have names unknown to the group, with all other names removed. */
    List<CatalogItem> missing(List<CatalogItem> items) {
        return items.stream()
                .map(item -> item.splitByName().stream()
                        .filter(named -> Arrays.binarySearch(sorted, fingerprint(named)) < 0)
                        .toList())
                .filter(named -> !named.isEmpty())
                .map(CatalogItem::merge)
                .toList();
    }

    private static long fingerprint(CatalogItem named) {
        byte[] text = (named.digest().value() + named.name()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.wrap(Sha256.digest().digest(text)).getLong();
    }
}
