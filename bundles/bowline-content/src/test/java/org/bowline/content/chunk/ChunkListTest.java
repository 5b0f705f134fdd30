package org.bowline.content.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ChunkListTest {
    private static final int KIB = 1 << 10;

    private static byte[] manifest(int min, long size, long chunks, int... lengths) throws IOException {
        return written(ChunkingParameters.CONTENT_DEFINED, min, size, chunks, lengths);
    }

    private static byte[] archiveOfTinyChunks(long size, int chunks) throws IOException {
        int[] lengths = new int[chunks];
        Arrays.fill(lengths, 1);
        return written(ChunkingParameters.BY_MEMBERS, 64 * KIB, size, chunks, lengths);
    }

    /** Writes a manifest without any validation. */
    private static byte[] written(int method, int min, long size, long chunks, int[] lengths) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeBytes("BWLM");
        out.writeByte(1);
        out.writeByte(method);
        out.writeInt(min);
        out.writeInt(256 * KIB);
        out.writeInt(ChunkingParameters.MAX_CHUNK);
        out.writeLong(size);
        out.write(new byte[Digests.LENGTH]);
        out.writeLong(chunks);
        for (int length : lengths) {
            out.write(new byte[Digests.LENGTH]);
            out.writeInt(length);
        }
        return bytes.toByteArray();
    }

    private static int count(byte[] manifest) throws IOException {
        try (ChunkList.Opened opened = ChunkList.manifest(new ByteArrayInputStream(manifest))) {
            int count = 0;
            while (opened.chunks().next().isPresent()) {
                count++;
            }
            return count;
        }
    }

    private static void assertMalformed(byte[] manifest) {
        assertThatThrownBy(() -> count(manifest)).isInstanceOf(MalformedException.class);
    }

    @Test
    void onlyTheLastChunkMayBeShort() throws IOException {
        int size = 64 * KIB + 64 * KIB + 1;

        assertThat(count(manifest(64 * KIB, size, 3, 64 * KIB, 64 * KIB, 1))).isEqualTo(3);
        assertMalformed(manifest(64 * KIB, size, 3, 64 * KIB, 1, 64 * KIB));
        assertMalformed(manifest(64 * KIB, size, 3, 64 * KIB, 64 * KIB, 0));
        assertMalformed(manifest(64 * KIB, size, 3, 64 * KIB, 64 * KIB, ChunkingParameters.MAX_CHUNK + 1));
    }

    @Test
    void anArchiveMayHaveTwoShortChunksForEachMebibyteButNeverMillions() throws IOException {
        assertThat(count(archiveOfTinyChunks(3 << 20, 8))).isEqualTo(8);
        assertMalformed(archiveOfTinyChunks(3 << 20, 9));
        assertThat(count(archiveOfTinyChunks(1L << 40, 8194))).isEqualTo(8194);
        assertMalformed(archiveOfTinyChunks(1L << 40, 8195));
    }

    @Test
    void aHeaderCannotDeclareMillionsOfTinyChunks() throws IOException {
        assertMalformed(manifest(1, 100L << 20, 100L << 20));
        assertMalformed(manifest(64 * KIB, 100L << 20, 100L << 20));
        assertMalformed(manifest(64 * KIB, 0, -1));
    }

    @Test
    void aTruncatedManifestIsRejected() throws IOException {
        assertMalformed(manifest(64 * KIB, 100, 1));
        assertMalformed(new byte[3]);
        assertMalformed(new byte[Manifest.HEAD]);
    }
}
