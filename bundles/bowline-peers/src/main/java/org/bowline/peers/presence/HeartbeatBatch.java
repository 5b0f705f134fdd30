package org.bowline.peers.presence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.peers.presence.PresenceTable.Changes;

/**
 * The messages of one round. Most peers are at the same revision, so each message is encoded once and shared. Not
 * thread-safe.
 */
final class HeartbeatBatch {
    private static final int FRAME = 64 << 10; // approximate size in bytes

    /** The changes between two revisions. */
    private record Batch(long upTo, List<byte[]> frames) {}

    private final PresenceTable table;
    private final PresenceMessageCodec codec;
    private final boolean isBeat;
    private final Map<Long, Batch> batches = new HashMap<>(); // keyed by starting revision

    /** @param isBeat whether to send a heartbeat even to peers with no pending changes */
    HeartbeatBatch(PresenceTable table, PresenceMessageCodec codec, boolean isBeat) {
        this.table = table;
        this.codec = codec;
        this.isBeat = isBeat;
    }

    /** Whether there is nothing to send to the peer in this round. */
    boolean isEmpty(ChannelState state) {
        return !isBeat && batch(table.sentUpTo(state)).frames().isEmpty();
    }

    /** Returns the frames for the peer and marks them as sent. */
    List<byte[]> take(ChannelState state) {
        Optional<PresenceMessage.Entry> original = table.original(state);
        if (original.isPresent()) { // a copy is only told that it is a copy
            return List.of(codec.encode(table.message(List.of(original.get()), List.of())));
        }
        long since = table.sentUpTo(state);
        Batch batch = batch(since);
        table.sent(state, since, batch.upTo());
        List<byte[]> frames = new ArrayList<>(batch.frames());
        if (isBeat) {
            frames.add(codec.encode(table.beat(state)));
        }
        return frames;
    }

    private Batch batch(long since) {
        return batches.computeIfAbsent(since, this::build);
    }

    private Batch build(long since) {
        Changes news = table.changesSince(since);
        List<byte[]> frames = new ArrayList<>();
        List<PresenceMessage.Entry> entries = new ArrayList<>();
        int size = 0;
        for (PresenceMessage.Entry entry : news.entries()) {
            entries.add(entry);
            size += entry.size();
            if (size >= FRAME) {
                frames.add(codec.encode(table.message(entries, List.of()).ofProgress(news.progress())));
                entries = new ArrayList<>();
                size = 0;
            }
        }
        if (!entries.isEmpty()) {
            frames.add(codec.encode(table.message(entries, List.of()).ofProgress(news.progress())));
        }
        return new Batch(news.upTo(), frames);
    }
}
