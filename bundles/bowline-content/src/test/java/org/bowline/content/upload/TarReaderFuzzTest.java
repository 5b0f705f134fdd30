package org.bowline.content.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.archive.TarReader;
import org.bowline.content.image.ImageDetector;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestTar;
import org.junit.jupiter.api.Test;

/** Tests malicious tar archives. It lives here because {@code bowline-base} cannot depend on the testkit. */
class TarReaderFuzzTest {

    private static final byte[] NONE = new byte[0];
    private static final byte[] ABC = "abc".getBytes(StandardCharsets.US_ASCII);

    private static TarReader reader(byte[] tar) {
        return new TarReader(new ByteArrayInputStream(tar), IOException::new, path -> true);
    }

    /** Returns {@code path=content} for each member. */
    private static List<String> unpack(byte[] tar) throws IOException {
        TarReader reader = reader(tar);
        List<String> members = new ArrayList<>();
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
            members.add(next.get().path() + "=" + new String(reader.content().readAllBytes(), StandardCharsets.UTF_8));
        }
        return members;
    }

    private static byte[] mixed() {
        return new TestTar()
                .member("global", 'g', "12 comment=\n".getBytes(StandardCharsets.US_ASCII))
                .pax("path", "pax/name")
                .pax("size", "2")
                .file("a", ABC)
                .member("././@LongLink", 'L', "gnu/name\0".getBytes(StandardCharsets.US_ASCII))
                .file("b", ABC)
                .file("c", ABC)
                .end();
    }

    @Test
    void extendedHeadersApplyOnlyToTheNextMember() throws Exception {
        assertThat(unpack(mixed())).containsExactly("pax/name=ab", "gnu/name=abc", "c=abc");
    }

    @Test
    void mutatedArchivesAreReadOrRefused() {
        Fuzz.feed(tar -> unpack(TestTar.withValidChecksums(tar)), mixed());
        Fuzz.feed(tar -> ImageDetector.findLayout(reader(TestTar.withValidChecksums(tar))), mixed());
    }

    @Test
    void theTypeOfAnyFileIsDetectedWithinTheBudget() throws Exception {
        Fuzz.feed(FileTypeDetector::kind, mixed(), TestImages.gzip(mixed()), Zstd.compress(mixed()));
    }

    @Test
    void aRecordInsideTheValueOfAnotherIsNotApplied() throws Exception {
        byte[] tar =
                new TestTar().pax("comment", "\n13 path=evil").file("a", ABC).end();

        assertThat(unpack(tar)).containsExactly("a=abc");
    }

    @Test
    void sparseFilesAreNeverExpanded() throws Exception {
        byte[] pax = new TestTar()
                .pax("GNU.sparse.realsize", "999999999999999")
                .pax("GNU.sparse.name", "a")
                .file("GNUSparseFile.0/a", ABC)
                .file("b", ABC)
                .end();
        byte[] gnu = new TestTar().member("a", 'S', ABC).file("b", ABC).end();

        for (byte[] tar : List.of(pax, gnu)) {
            TarReader reader = reader(tar);
            assertThat(reader.nextEntry().map(TarReader.Entry::type)).contains(TarReader.Type.SPARSE_FILE);
            assertThat(reader.nextEntry().map(TarReader.Entry::path)).contains("b");
            assertThatThrownBy(() -> unpack(tar)).hasMessageContaining("sparse file: a");
        }
    }

    @Test
    void headersAndNamesBeyondTheLimitsAreRefused() {
        TestTar chain = new TestTar();
        TestTar longPaths = new TestTar();
        for (int i = 0; i < 2100; i++) {
            chain.pax("comment", "x");
            longPaths.pax("path", i + "x".repeat(1000)).member("a", '5', NONE);
        }
        byte[] huge = new TestTar().pax("comment", "x".repeat(70_000)).end();
        byte[] deep =
                new TestTar().pax("path", "a/".repeat(30_000)).file("a", NONE).end();
        byte[] size = new TestTar().pax("size", "9".repeat(19)).file("a", NONE).end();

        assertThatThrownBy(() -> unpack(chain.end())).hasMessageContaining("more than 8");
        assertThatThrownBy(() -> unpack(longPaths.end())).hasMessageContaining("2000000");
        assertThatThrownBy(() -> unpack(huge)).hasMessageContaining("64 KiB");
        assertThatThrownBy(() -> unpack(deep)).hasMessageContaining("1024");
        assertThatThrownBy(() -> unpack(size)).isInstanceOf(IOException.class);
    }
}
