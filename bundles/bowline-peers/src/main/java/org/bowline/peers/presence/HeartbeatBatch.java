package org.bowline.peers.presence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.peers.presence.PresenceTable.News;

/**
 * The messages of one round. Most peers know the same already, so that a message is encoded once for all of them. For
 * one thread.
 */
final class HeartbeatBatch {
    private static final int FRAME = 64 << 10; // bytes, about

    /** All that changed from one revision to another. */
    private record Batch(long upTo, List<byte[]> frames) {}

    private final PresenceTable table;
    private final PresenceMessageCodec codec;
    private final boolean isBeat;
    private final Map<Long, Batch> batches = new HashMap<>(); // by the revision they start from

    /** @param isBeat whether peers for which nothing changed get a heartbeat */
    HeartbeatBatch(PresenceTable table, PresenceMessageCodec codec, boolean isBeat) {
        this.table = table;
        this.codec = codec;
        this.isBeat = isBeat;
    }

    /** Whether nothing is to be sent to that peer in this round. */
    boolean isEmpty(ChannelState state) {
        return !isBeat && batch(table.sentUpTo(state)).frames().isEmpty();
    }

    /** The frames for that peer; from now on they count as sent. */
    List<byte[]> take(ChannelState state) {
        Optional<PresenceMessage.Entry> original = table.original(state);
        if (original.isPresent()) { // a copy only learns that it is one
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
        return batches.computeIfAbsent(since, this::make);
    }

    private Batch make(long since) {
        News news = table.news(since);
        List<byte[]> frames = new ArrayList<>();
        List<PresenceMessage.Entry> some = new ArrayList<>();
        int size = 0;
        for (PresenceMessage.Entry entry : news.entries()) {
            some.add(entry);
            size += entry.size();
            if (size >= FRAME) {
                frames.add(codec.encode(table.message(some, List.of()).ofProgress(news.progress())));
                some = new ArrayList<>();
                size = 0;
            }
        }
        if (!some.isEmpty()) {
            frames.add(codec.encode(table.message(some, List.of()).ofProgress(news.progress())));
        }
        return new Batch(news.upTo(), frames);
    }
}
