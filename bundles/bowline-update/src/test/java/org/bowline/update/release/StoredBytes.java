package org.bowline.update.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;

/** A content store that is backed by a map. */
record StoredBytes(Map<Digest, byte[]> contents) implements ContentStore {
    @Override
    public Set<Digest> digests() {
        return contents.keySet();
    }

    @Override
    public Optional<Long> size(Digest content) {
        return Optional.ofNullable(contents.get(content)).map(bytes -> (long) bytes.length);
    }

    @Override
    public InputStream open(Digest content, long offset) throws RefusedException {
        if (!contents.containsKey(content)) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, "not here");
        }
        return new ByteArrayInputStream(contents.get(content));
    }

    @Override
    public <T> T parse(Digest content, Parser<T> parser) throws IOException {
        return parser.parse();
    }

    @Override
    public Space space() {
        return new Space(0, 0, 0);
    }
}
