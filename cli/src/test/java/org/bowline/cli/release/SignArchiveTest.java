package org.bowline.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.bowline.base.archive.TarHeader;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignArchiveTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"provider.yaml", "kubernetes.json"})
    void severalPublishersCanSignAnArchiveUntilItIsChanged(String firstMember) throws IOException {
        Path archive = Files.write(
                folder.resolve("code.tar"), Arrays.copyOf(TarHeader.of(firstMember, 1), 4 * TarHeader.BLOCK));
        assertThat(Cli.run("show", "--publishers", folder, archive).code()).isEqualTo(5);

        for (String publisher : List.of("acme", "site")) {
            Cli.run("keygen", folder.resolve(publisher));
            assertThat(Cli.run("sign", "--key", folder.resolve(publisher + ".key"), archive)
                            .code())
                    .isZero();
        }
        assertThat(Cli.run("show", "--publishers", folder, archive).out()).contains(", valid: acme", ", valid: site");

        byte[] changed = Files.readAllBytes(archive);
        changed[TarHeader.BLOCK] = 1;
        Files.write(archive, changed);
        assertThat(Cli.run("show", archive).err()).contains("changed after it was signed");
        assertThat(Cli.run("sign", "--key", folder.resolve("acme.key"), archive).code())
                .isEqualTo(5);
        assertThat(archive).hasBinaryContent(changed);
    }
}
