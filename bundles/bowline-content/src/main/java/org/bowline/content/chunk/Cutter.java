package org.bowline.content.chunk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the chunk boundaries of one content item, in order. Its state depends only on the preceding chunks, so
 * {@link #replay} can rebuild it after a restart. Not thread-safe.
 */
public final class Cutter {
    private final TarMemberScanner tar = new TarMemberScanner();
    private @Nullable ChunkingParameters content; // determined from the first chunk
    private ChunkingParameters member = ChunkingParameters.PLAIN; // for the most recent large tar member
    private boolean ended;

    /** Returns the chunking parameters of the content. */
    public ChunkingParameters chunking() {
        return content == null ? ChunkingParameters.PLAIN : content;
    }

    /** Advances past a chunk that was cut earlier. */
    public void replay(byte[] chunk) {
        choose(chunk, 0, chunk.length);
        advance(chunk, 0, chunk.length);
    }

    /** Returns whether the most recent chunk was too short to be anything but the final chunk. */
    public boolean hasEnded() {
        return ended;
    }

    /**
     * Advances past the chunk that starts at {@code from}, and returns its length.
     *
     * @param to the end of the available data, which must cover a maximum-size chunk or reach the end of the content
     */
    int cut(byte[] bytes, int from, int to) {
        choose(bytes, from, to);
        int length = tar.memberLeft() > 0
                ? FastCdc.cut(member, bytes, from, (int) Math.min(to, from + tar.memberLeft()))
                : FastCdc.cut(chunking(), bytes, from, to);
        return advance(bytes, from, length);
    }

    private void choose(byte[] bytes, int from, int to) {
        if (content == null) {
            content = byFirstBytes(bytes, from, to);
        } else if (tar.isAtMemberStart()) {
            member = byFirstBytes(bytes, from, to);
        }
    }

    private static ChunkingParameters byFirstBytes(byte[] bytes, int from, int to) {
        return ChunkingParameters.of(
                Arrays.copyOfRange(bytes, from, Math.min(to, from + ChunkingParameters.MAGIC_LENGTH)));
    }

    private int advance(byte[] bytes, int from, int length) {
        int passed = chunking().method() == ChunkingParameters.BY_MEMBERS ? tar.advance(bytes, from, length) : length;
        ended = passed < chunking().min() && !tar.isAtMemberStart() && !tar.isAtMemberEnd();
        return passed;
    }
}
