package org.bowline.base.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.bowline.base.archive.TarReader.Member;
import org.junit.jupiter.api.Test;

/** Invalid archives are tested in the modules that unpack them. */
class TarReaderTest {
    private static final String LONG = "folder/".repeat(20) + "name";

    @Test
    void readsMembersWrittenWithTarHeader() throws Exception {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        archive.writeBytes(TarHeader.of("a", 3));
        archive.writeBytes(Arrays.copyOf("abc".getBytes(StandardCharsets.US_ASCII), 3 + TarHeader.padding(3)));
        archive.writeBytes(TarHeader.of(LONG, 0));
        archive.writeBytes(new byte[2 * TarHeader.BLOCK]);
        TarReader reader = new TarReader(new ByteArrayInputStream(archive.toByteArray()), IOException::new);
        ByteArrayOutputStream content = new ByteArrayOutputStream();

        assertThat(reader.next()).contains(new Member("a", false, 3, false));
        reader.copy(content);
        assertThat(reader.next()).contains(new Member(LONG, false, 0, false));
        assertThat(reader.next()).isEmpty();
        assertThat(content).hasToString("abc");
    }

    @Test
    void readsAnyPathIfTheCallerAllowsIt() throws Exception {
        String path = "K\u00fcste/" + "b".repeat(150);
        byte[] archive = TarHeader.ofAnyPath(path, 0);

        TarReader lenient = new TarReader(new ByteArrayInputStream(archive), IOException::new, any -> true);
        TarReader strict = new TarReader(new ByteArrayInputStream(archive), IOException::new);

        assertThat(lenient.next()).contains(new Member(path, false, 0, false));
        assertThatThrownBy(strict::next).hasMessageContaining("not allowed: K?ste/");
    }

    @Test
    void rejectsAHeaderForAnOversizedPathOrFile() {
        assertThatThrownBy(() -> TarHeader.of("a/" + "b".repeat(101), 1)).hasMessageContaining("tar header");
        assertThatThrownBy(() -> TarHeader.of("a", 1L << 33)).hasMessageContaining("tar header");
    }

    @Test
    void paddingFillsTheLastBlock() {
        assertThat(new int[] {TarHeader.padding(0), TarHeader.padding(1), TarHeader.padding(512)})
                .containsExactly(0, 511, 0);
    }
}
