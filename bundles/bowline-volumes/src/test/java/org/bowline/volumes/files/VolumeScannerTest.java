package org.bowline.volumes.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.volumes.tree.Block;
import org.bowline.volumes.tree.FileEntry;
import org.bowline.volumes.tree.FileStatus;
import org.bowline.volumes.tree.MalformedTreeException;
import org.bowline.volumes.tree.TestTree;
import org.bowline.volumes.tree.TreeWriter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class VolumeScannerTest {
    private static final String LIST =
            "find . -printf '%p %y %m %U %G %n %T@ %l\\n' -type f -exec cksum {} ';' | LC_ALL=C sort";

    @TempDir
    Path temporary;

    @AutoClose
    ChunkStore store;

    private Path volume;

    @BeforeEach
    void open() throws IOException {
        store = new PrivateChunkStores().open(temporary.resolve("store"), () -> Long.MAX_VALUE);
        volume = Files.createDirectory(temporary.resolve("volume"));
    }

    static String run(Path directory, String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(shell.waitFor()).as(output).isZero();
        return output;
    }

    private Digest snapshot(@Nullable Digest base, String afterFirstPass) throws Exception {
        try (VolumeScanner scanner = new VolumeScanner(store, TestTree.CODEC, volume, base)) {
            scanner.copy();
            run(volume, afterFirstPass);
            scanner.scan(() -> {});
            return scanner.merge();
        }
    }

    private Path extract(Digest root) throws IOException {
        return Extractor.extract(store, TestTree.CODEC, root, Files.createTempDirectory(temporary, "restored"));
    }

    @Test
    void preservesModesTimesLinksHolesAndAnyName() throws Exception {
        run(volume, """
                mkdir -p a/b a.b; head -c 1000000 /dev/urandom >a/b/big; ln a/b/big hard; ln -s /etc outside; mkfifo fifo
                echo x >"$(printf 'not-utf8-\\377')"; : >empty; chmod 4750 empty; touch -d 1965-01-02 a
                truncate -s 20M sparse; echo middle >>sparse; truncate -s 40M sparse
                """);

        Path restored = extract(snapshot(null, ":"));

        assertThat(run(restored, LIST)).isEqualTo(run(volume, LIST));
        assertThat(Long.parseLong(run(restored, "du -k sparse | cut -f1").strip()))
                .isLessThan(200);
    }

    @Test
    void includesTheChangesMadeAfterTheFirstPass() throws Exception {
        run(
                volume,
                "mkdir many gone; echo old | tee same-size gone/file becomes-directory; cd many; seq 3000 | xargs touch");

        Digest root = snapshot(
                null,
                "echo new >same-size; rm -r gone becomes-directory many/2*; mkdir becomes-directory; ln -s /etc gone");

        assertThat(run(extract(root), LIST.replace("-type f", "-type f -size +0")))
                .isEqualTo(run(volume, LIST.replace("-type f", "-type f -size +0")));
    }

    @Test
    void storesOnlyTheChangedBlocksOfAFile() throws Exception {
        run(volume, "head -c 8000000 /dev/urandom >table");
        Digest first = snapshot(null, ":");
        long used = store.space().used();

        Digest second = snapshot(first, "echo row | dd of=table bs=1 seek=3000000 conv=notrunc");

        assertThat(store.space().used() - used).isBetween(1L * Block.SIZE, 2L * Block.SIZE);
        assertThat(extract(second).resolve("table")).hasSameBinaryContentAs(volume.resolve("table"));
    }

    @Test
    void storesTheChangesOfALargeFileOnlyAfterThePause() throws Exception {
        run(volume, "head -c 8000000 /dev/urandom >table");
        try (VolumeScanner scanner = new VolumeScanner(store, TestTree.CODEC, volume, null)) {
            scanner.copy();
            run(volume, "echo early | dd of=table bs=1 seek=3000000 conv=notrunc");
            scanner.rehearse();
            run(
                    volume,
                    "for at in 0 16383 262143 3000000 3100000; do echo row | dd of=table bs=1 seek=$at conv=notrunc; done");
            Path expected = Files.copy(volume.resolve("table"), temporary.resolve("expected"));
            long used = store.space().used();

            scanner.scan(() -> {});

            assertThat(store.space().used() - used).isLessThan(Block.SIZE);
            run(volume, "dd if=/dev/zero of=table bs=1M count=8 conv=notrunc");
            assertThat(extract(scanner.merge()).resolve("table")).hasSameBinaryContentAs(expected);
        }
    }

    @Test
    void capturesLargeFilesThatGrowShrinkOrFillTheirHoles() throws Exception {
        run(volume, """
                for name in grows shrinks rewritten; do head -c 2000000 /dev/urandom >$name; done
                head -c 2M /dev/zero >zeros; dd if=/dev/urandom of=sparse bs=1M seek=2 count=1
                """);

        Digest root = snapshot(null, """
                cat shrinks >>grows; truncate -s 700000 shrinks; head -c 2000000 /dev/urandom >rewritten
                for name in zeros sparse; do echo row | dd of=$name bs=1 seek=300000 conv=notrunc; done
                """);

        assertThat(run(extract(root), LIST)).isEqualTo(run(volume, LIST));
    }

    @Test
    void refusesTreesThatLeadOutOfTheVolume() throws Exception {
        for (String path : List.of("|link|escaped", "|link/escaped", "|z|..|escaped")) {
            TreeWriter tree = new TreeWriter(store, TestTree.CODEC);
            tree.add(entry("", FileStatus.DIRECTORY));
            tree.add(entry("|link", FileStatus.SYMLINK));
            tree.add(entry(path, FileStatus.REGULAR));
            Digest root = tree.finish();

            assertThatThrownBy(() -> extract(root)).as(path).isInstanceOf(MalformedTreeException.class);
            assertThat(volume).isEmptyDirectory();
        }
    }

    private FileEntry entry(String path, int type) {
        return new FileEntry(
                path.replace('|', FileEntry.SEPARATOR),
                new FileStatus(type | 0700, -1, -1, 0, 0, 0, 0, false, false),
                volume.toString(),
                Map.of());
    }
}
