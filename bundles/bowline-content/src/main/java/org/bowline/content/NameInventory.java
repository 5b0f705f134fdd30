package org.bowline.content;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.content.CatalogItem;
import org.bowline.base.hash.Sha256;

/**
 * Which bytes a group lists under which names. On the wire each pair of digest and name is the first 8 bytes of its
 * SHA-256. Immutable.
 */
final class NameInventory {
    /** 1 MiB. Names beyond this are left out, so the joining host offers them as if they were missing. */
    private static final int MAX_NAMES = (1 << 20) / Long.BYTES;

    private final long[] sorted;

    /** Any bytes are valid: at worst, the host offers too much or too little. */
    NameInventory(byte[] encoded) {
        LongBuffer fingerprints = ByteBuffer.wrap(encoded).asLongBuffer();
        sorted = new long[fingerprints.remaining()];
        fingerprints.get(sorted);
        Arrays.sort(sorted);
    }

    static byte[] encode(List<CatalogItem> items) {
        long[] fingerprints = items.stream()
                .flatMap(item -> item.named().stream())
                .limit(MAX_NAMES)
                .mapToLong(NameInventory::fingerprint)
                .toArray();
        ByteBuffer encoded = ByteBuffer.allocate(fingerprints.length * Long.BYTES);
        encoded.asLongBuffer().put(fingerprints);
        return encoded.array();
    }

    /** Returns the items that have a name that the group lacks, each with only those names. */
    List<CatalogItem> missing(List<CatalogItem> items) {
        return items.stream()
                .map(item -> item.named().stream()
                        .filter(named -> Arrays.binarySearch(sorted, fingerprint(named)) < 0)
                        .toList())
                .filter(named -> !named.isEmpty())
                .map(CatalogItem::joined)
                .toList();
    }

    private static long fingerprint(CatalogItem named) {
        byte[] text = (named.digest().value() + named.name()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.wrap(Sha256.digest().digest(text)).getLong();
    }
}
