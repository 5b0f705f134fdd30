package org.bowline.testkit;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.base.hash.Sha256;

/** An in-memory content store that is populated directly by tests. */
public final class MemoryContentStore implements ContentStore {
    private final Map<Digest, byte[]> contents = new ConcurrentHashMap<>();

    /** Stores the bytes and returns their digest. */
    public Digest put(byte[] bytes) {
        Digest digest = new Digest(Digest.PREFIX + Sha256.hex(bytes));
        contents.put(digest, bytes);
        return digest;
    }

    /** Corrupts an item by replacing its bytes. */
    public void corrupt(Digest digest, byte[] bytes) {
        contents.put(digest, bytes);
    }

    @Override
    public Set<Digest> digests() {
        return Set.copyOf(contents.keySet());
    }

    @Override
    public Optional<Long> size(Digest content) {
        return Optional.ofNullable(contents.get(content)).map(bytes -> (long) bytes.length);
    }

    @Override
    public InputStream open(Digest content, long offset) throws RefusedException {
        byte[] bytes = contents.get(content);
        if (bytes == null) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, "The content is not stored on this host");
        }
        int from = (int) Math.min(offset, bytes.length);
        return new ByteArrayInputStream(bytes, from, bytes.length - from);
    }

    @Override
    public <T> T parse(Digest content, Parser<T> parser) throws IOException {
        return parser.parse();
    }

    @Override
    public Space space() {
        return new Space(0, Long.MAX_VALUE, Long.MAX_VALUE);
    }
}
