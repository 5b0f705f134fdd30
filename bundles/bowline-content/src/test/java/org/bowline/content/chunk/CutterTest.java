package org.bowline.content.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;
import org.junit.jupiter.api.Test;

class CutterTest {
    private static final int MIB = 1 << 20;
    private static final int MIN = ChunkingParameters.TAR.min();

    private final byte[] plain = Tars.member(2 * MIB + 7);
    private final byte[] gzip = Tars.gzipMember(2 * MIB + 100);

    private static List<Chunk> cut(byte[] bytes) throws IOException {
        return FastCdcTest.cut(bytes, bytes.length);
    }

    /** Returns many small tar entries, so that several chunk boundaries fall inside headers. */
    private static byte[][] smallMembers() {
        return IntStream.range(0, 8000).mapToObj(i -> Tars.member(1 + i % 900)).toArray(byte[][]::new);
    }

    private byte[] mixedArchive() {
        byte[][] members = smallMembers();
        members[3000] = plain;
        members[3001] = gzip;
        members[7000] = Tars.member(MIB);
        return Tars.of(members);
    }

    @Test
    void aLargeMemberHasTheSameChunksInEveryArchiveAndAsAFile() throws IOException {
        for (byte[] archive : List.of(Tars.of(gzip, plain), mixedArchive())) {
            assertThat(cut(archive)).containsSequence(cut(plain)).containsSequence(cut(gzip));
        }
    }

    @Test
    void thePartsOfASitePackageShareTheChunksOfTheirLargeMembers() throws IOException {
        byte[] notAnArchive = Tars.member(2 * MIB);
        byte[] site = Tars.in(SiteManifest.PARTS, Tars.of(gzip), notAnArchive, Tars.member(700), Tars.of(plain));

        assertThat(cut(site)).containsSequence(cut(gzip)).containsSequence(cut(plain));
        assertThat(FastCdcTest.cut(site, 333)).isEqualTo(cut(site));
    }

    @Test
    void aCompressedMemberIsSplitIntoFixedSizeChunks() throws IOException {
        assertThat(cut(Tars.of(gzip))).extracting(Chunk::length).containsExactly(512, MIB, MIB, 100, 412 + 1024);
    }

    @Test
    void smallMembersShareChunks() throws IOException {
        List<Chunk> chunks = cut(Tars.of(smallMembers()));

        assertThat(chunks.subList(0, chunks.size() - 1)).isNotEmpty().allMatch(chunk -> chunk.length() >= MIN);
    }

    @Test
    void boundariesDoNotDependOnHowTheInputIsSplit() throws IOException {
        byte[] archive = mixedArchive();

        assertThat(FastCdcTest.cut(archive, 333)).isEqualTo(cut(archive));
    }

    @Test
    void aNewCutterCanResumeAfterAnyChunk() throws IOException {
        byte[] archive = mixedArchive();
        List<Chunk> chunks = cut(archive);

        for (int kept = 0; kept < chunks.size(); kept++) {
            Cutter cutter = new Cutter();
            int at = 0;
            for (Chunk chunk : chunks.subList(0, kept)) {
                cutter.replay(Arrays.copyOfRange(archive, at, at + chunk.length()));
                at += chunk.length();
            }
            assertThat(cutter.hasEnded()).isFalse();
            for (Chunk chunk : chunks.subList(kept, chunks.size())) {
                assertThat(cutter.cut(archive, at, archive.length)).isEqualTo(chunk.length());
                at += chunk.length();
            }
        }
    }

    @Test
    void aShortChunkThatIsNotAtAMemberBoundaryEndsTheContent() {
        Cutter cutter = new Cutter();

        cutter.replay(TarHeader.of("large", 2 * MIB));
        cutter.replay(new byte[100]);

        assertThat(cutter.hasEnded()).isTrue();
    }

    @Test
    void aTruncatedArchiveHasNoMoreShortChunksThanOtherHostsAccept() throws IOException {
        byte[] member = Tars.gzipMember(MIB + 1);
        byte[] archive = Tars.of(member, member, member);

        for (int length : new int[] {512, 513, MIB, MIB + 514, MIB + 1537, 2 * MIB + 2561, archive.length}) {
            List<Chunk> chunks = cut(Arrays.copyOf(archive, length));

            assertThat(chunks.stream().mapToInt(Chunk::length).sum()).isEqualTo(length);
            assertThat(chunks.stream().filter(chunk -> chunk.length() < MIN).count())
                    .isLessThanOrEqualTo(ChunkingParameters.TAR.maxShortChunks(length));
        }
    }

    @Test
    void noMemberIsFoundAfterAnUnreadableHeader() throws IOException {
        byte[] archive = Tars.of(new byte[0], new byte[0], gzip);
        Arrays.fill(archive, 512, 1024, (byte) 0x80);

        assertThat(cut(archive)).doesNotContainAnyElementsOf(cut(gzip));
    }

    @Test
    void theNumberOfLargeMembersIsLimited() {
        TarMemberScanner scanner = new TarMemberScanner();
        byte[] member = Arrays.copyOf(TarHeader.of("large", MIB), 512 + MIB);
        int found = 0;

        for (int i = 0; i < TarMemberScanner.MAX_MEMBERS + 3; i++) {
            int at = scanner.advance(member, 0, member.length);
            found += scanner.isAtMemberStart() ? 1 : 0;
            scanner.advance(member, at, member.length - at);
        }

        assertThat(found).isEqualTo(TarMemberScanner.MAX_MEMBERS);
    }
}
