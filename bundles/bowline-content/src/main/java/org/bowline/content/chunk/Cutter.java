package org.bowline.content.chunk;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ends of the chunks of one content, in their order. All that it remembers follows from the chunks so far, so
 * after a restart {@link #replay} brings a new one to the same place. Not safe for use by several threads at once.
 */
public final class Cutter {
    private final TarMemberScanner tar = new TarMemberScanner();
    private @Nullable ChunkingParameters content; // chosen by the first chunk
    private ChunkingParameters member = ChunkingParameters.PLAIN; // of the large member that was entered last
    private boolean ended;

    /** How the content is cut. */
    public ChunkingParameters cutting() {
        return content == null ? ChunkingParameters.PLAIN : content;
    }

    /** Passes a chunk that was cut before. */
    public void replay(byte[] chunk) {
        choose(chunk, 0, chunk.length);
        pass(chunk, 0, chunk.length);
    }

    /** Whether the last chunk was so short that no other may follow it. */
    public boolean hasEnded() {
        return ended;
    }

    /**
     * Passes the chunk that begins at {@code from}, and answers its length.
     *
     * @param to the end of the available bytes: at least the longest chunk, or the end of the content
     */
    int cut(byte[] bytes, int from, int to) {
        choose(bytes, from, to);
        int length = tar.memberLeft() > 0
                ? FastCdc.cut(member, bytes, from, (int) Math.min(to, from + tar.memberLeft()))
                : FastCdc.cut(cutting(), bytes, from, to);
        return pass(bytes, from, length);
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

    private int pass(byte[] bytes, int from, int length) {
        int passed = cutting().way() == ChunkingParameters.BY_MEMBERS ? tar.pass(bytes, from, length) : length;
        ended = passed < cutting().min() && !tar.isAtMemberStart() && !tar.isAtMemberEnd();
        return passed;
    }
}
