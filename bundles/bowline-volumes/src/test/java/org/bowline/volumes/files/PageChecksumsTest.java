package org.bowline.volumes.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.bowline.volumes.tree.Block;
import org.junit.jupiter.api.Test;

class PageChecksumsTest {
    private final PageChecksums checksums = new PageChecksums();
    private final ByteBuffer block = ByteBuffer.allocateDirect(Block.SIZE);

    @Test
    void findsAFlippedBitInEveryWordOfAPage() {
        long[] before = checksums.of(block);
        for (int word = 0; word < PageChecksums.PAGE / Long.BYTES; word++) {
            int page = word % PageChecksums.PAGES;
            int at = page * PageChecksums.PAGE + word * Long.BYTES;

            long[] after = checksums.of(block.putLong(at, 1L << (word % Long.SIZE)));

            assertThat(PageChecksums.changed(before, after)).isEqualTo(1 << page);
            block.putLong(at, 0);
        }
    }

    @Test
    void findsSwappedWords() {
        long[] before = checksums.of(block.putLong(0, 1).putLong(8, 2));
        long[] after = checksums.of(block.putLong(0, 2).putLong(8, 1));

        assertThat(PageChecksums.changed(before, after)).isEqualTo(1);
    }
}
