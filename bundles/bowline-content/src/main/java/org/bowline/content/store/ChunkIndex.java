package org.bowline.content.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Maps the hash of each stored chunk to its record, using 16 to 20 bytes of heap per chunk. It also holds the garbage
 * collector's marks. Thread-safe and non-blocking.
 *
 * <p>The first 12 bits of a hash select a sorted array, so the index grows in small steps. The array stores only a
 * 64-bit fingerprint of the hash. Among three million chunks, the chance of any collision is below one in ten billion.
 * The fingerprint has a random seed, so collisions cannot be prepared, and readers check the whole hash.
 */
final class ChunkIndex {
    private static final int BUCKET_BITS = 12;

    // From its lowest bit, a value consists of the length minus 1, the offset, the pack's number and the mark.
    private static final int LENGTH_BITS = 20;
    private static final int OFFSET_BITS = 26;
    private static final int MAX_PACKS = 1 << 17;
    private static final long MARK = Long.MIN_VALUE;

    private final long seed = new SecureRandom().nextLong();
    private final long[][] keys = new long[1 << BUCKET_BITS][];
    private final long[][] values = new long[keys.length][];
    private final int[] counts = new int[keys.length];
    private final List<@Nullable Pack> packs = new ArrayList<>(); // by number
    private int size;

    ChunkIndex() {
        Arrays.fill(keys, new long[0]);
        Arrays.fill(values, new long[0]);
    }

    synchronized Pack addPack(Path file) throws IOException {
        int number = packs.indexOf(null);
        if (number < 0) {
            number = packs.size();
            if (number == MAX_PACKS) {
                throw new RefusedException(
                        Refusal.STORE_FULL, "The store has reached its limit of " + MAX_PACKS + " packs");
            }
            packs.add(null);
        }
        Pack pack = new Pack(file, number);
        packs.set(number, pack);
        return pack;
    }

    /** Removes a pack, and returns the number of chunks that were still in it. */
    synchronized int removePack(Pack pack) {
        int removed = removeIf(pack, offset -> true);
        packs.set(pack.number(), null);
        return removed;
    }

    synchronized List<Pack> packs() {
        return packs.stream().filter(Objects::nonNull).toList();
    }

    /** Returns the number of chunks. */
    synchronized int size() {
        return size;
    }

    /** @param mark whether to protect the chunk from {@link #removeUnmarked} */
    synchronized Optional<ChunkRecord> find(byte[] hash, boolean mark) {
        int bucket = bucket(hash);
        int at = Arrays.binarySearch(keys[bucket], 0, counts[bucket], fingerprint(hash));
        if (at < 0) {
            return Optional.empty();
        }
        if (mark) {
            values[bucket][at] |= MARK;
        }
        long value = values[bucket][at];
        return Optional.of(
                new ChunkRecord(Objects.requireNonNull(packs.get(pack(value))), offset(value), length(value)));
    }

    /** Returns whether this record is the copy of its chunk that is in use. */
    boolean isLive(Pack.Entry entry) {
        return find(entry.hash(), false).equals(Optional.of(entry.record()));
    }

    /** Adds or moves a chunk, and marks it. */
    synchronized void put(Pack.Entry entry) {
        int bucket = bucket(entry.hash());
        int count = counts[bucket];
        long key = fingerprint(entry.hash());
        int at = Arrays.binarySearch(keys[bucket], 0, count, key);
        if (at < 0) {
            at = -at - 1;
            keys[bucket] = withGap(keys[bucket], count, at);
            values[bucket] = withGap(values[bucket], count, at);
            counts[bucket]++;
            size++;
        }
        ChunkRecord record = entry.record();
        keys[bucket][at] = key;
        values[bucket][at] = MARK
                | ((long) record.pack().number() << OFFSET_BITS | record.offset()) << LENGTH_BITS
                | record.length() - 1;
    }

    private static long[] withGap(long[] array, int count, int at) {
        long[] result = count < array.length ? array : Arrays.copyOf(array, count + count / 4 + 4);
        System.arraycopy(result, at, result, at + 1, count - at);
        return result;
    }

    synchronized void unmarkAll() {
        for (long[] bucket : values) {
            Arrays.setAll(bucket, i -> bucket[i] & ~MARK);
        }
    }

    synchronized void removeUnmarked() {
        removeValues(value -> (value & MARK) == 0);
    }

    /** Removes a pack's records at the matching offsets, and returns their number. */
    synchronized int removeIf(Pack pack, IntPredicate offsets) {
        return packs.get(pack.number()) != pack // the pack was deleted, and its number may have been reused
                ? 0
                : removeValues(value -> pack(value) == pack.number() && offsets.test(offset(value)));
    }

    private int removeValues(LongPredicate filter) {
        int before = size;
        for (int bucket = 0; bucket < keys.length; bucket++) {
            int kept = 0;
            for (int i = 0; i < counts[bucket]; i++) {
                if (!filter.test(values[bucket][i])) {
                    keys[bucket][kept] = keys[bucket][i];
                    values[bucket][kept++] = values[bucket][i];
                }
            }
            size -= counts[bucket] - kept;
            counts[bucket] = kept;
        }
        return before - size;
    }

    /** Returns the total length of the indexed chunks in each pack. */
    synchronized Map<Pack, Long> liveBytes() {
        long[] bytes = new long[packs.size()];
        for (int bucket = 0; bucket < keys.length; bucket++) {
            for (int i = 0; i < counts[bucket]; i++) {
                bytes[pack(values[bucket][i])] += length(values[bucket][i]);
            }
        }
        return packs().stream().collect(Collectors.toMap(pack -> pack, pack -> bytes[pack.number()]));
    }

    private static int bucket(byte[] hash) {
        return ByteBuffer.wrap(hash).getInt() >>> (Integer.SIZE - BUCKET_BITS);
    }

    /** Mixes each word with the finaliser of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014). */
    private long fingerprint(byte[] hash) {
        long mixed = seed;
        for (ByteBuffer words = ByteBuffer.wrap(hash); words.hasRemaining(); ) {
            mixed ^= words.getLong();
            mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
            mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
            mixed ^= mixed >>> 31;
        }
        return mixed;
    }

    private static int length(long value) {
        return (int) (value & (1 << LENGTH_BITS) - 1) + 1;
    }

    private static int offset(long value) {
        return (int) (value >>> LENGTH_BITS & (1 << OFFSET_BITS) - 1);
    }

    private static int pack(long value) {
        return (int) ((value & ~MARK) >>> (LENGTH_BITS + OFFSET_BITS));
    }
}
