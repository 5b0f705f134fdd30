package org.bowline.driver.process.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.ContentStore.Space;
import org.bowline.api.content.Digest;
import org.bowline.driver.process.provider.ProviderStore.Unpacked;
import org.bowline.testkit.MemoryContentStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ProviderStoreTest {
    private static final String MANIFEST = "name: x\nversion: 1\nevery-node: {start: run}\n";
    private static final String LONG = "long/".repeat(30) + "name";

    @TempDir
    Path folder;

    private final MemoryContentStore store = new MemoryContentStore();
    private ProviderStore providers;

    @BeforeEach
    void open() {
        providers = new ProviderStore(store, folder.resolve("providers"));
    }

    /** Uses GNU tar, as the provider documentation recommends. */
    @Test
    void unpacksAnArchiveCreatedByTar() throws Exception {
        Path made = Files.createDirectories(folder.resolve("made/" + LONG).getParent())
                .getParent();
        Path top = folder.resolve("made");
        Files.writeString(top.resolve("provider.yaml"), MANIFEST);
        Files.writeString(top.resolve(LONG), "deep");
        Files.write(top.resolve("big"), new byte[3 << 20]);
        Path program = Files.writeString(made.resolve("program"), "#!/bin/sh\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Path archive = folder.resolve("x.provider");
        Process tar = new ProcessBuilder("tar", "-cf", archive + "", "provider.yaml", "big", "long")
                .directory(top.toFile())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();
        Digest content = store.put(Files.readAllBytes(archive));

        Unpacked unpacked = providers.unpacked(content);

        assertThat(providers.read(content).title()).isEqualTo("x 1");
        assertThat(unpacked.provider().title()).isEqualTo("x 1");
        assertThat(unpacked.files().resolve(LONG)).hasContent("deep");
        assertThat(unpacked.files().resolve("big")).hasSize(3 << 20);
        assertThat(Files.getPosixFilePermissions(unpacked.files().resolve(top.relativize(program))))
                .containsExactlyInAnyOrder(
                        PosixFilePermission.OWNER_READ,
                        PosixFilePermission.OWNER_WRITE,
                        PosixFilePermission.OWNER_EXECUTE);
        assertThat(Files.getPosixFilePermissions(unpacked.files().resolve("big")))
                .containsExactlyInAnyOrder(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
    }

    private static Archive good() {
        return Archive.of(MANIFEST);
    }

    private static byte[] headerChangedAt(int at) {
        byte[] bytes = good().bytes();
        bytes[at]++;
        return bytes;
    }

    static Stream<Arguments> bad() {
        byte[] none = new byte[0];
        byte[] good = good().bytes();
        byte[] text = "x".getBytes(StandardCharsets.US_ASCII);
        Archive many = good();
        for (int i = 0; i < 10_000; i++) {
            many.file("f" + i, "");
        }
        return Stream.of(
                Arguments.of(
                        "begin with provider.yaml", new Archive().file("a", "").bytes()),
                Arguments.of("begin with provider.yaml", none),
                Arguments.of("is truncated", text),
                Arguments.of("is truncated", Arrays.copyOf(good, 520)),
                Arguments.of("is truncated", good().file("a", "b".repeat(600)).cut(700)),
                Arguments.of("is not an uncompressed tar archive", headerChangedAt(100)),
                Arguments.of("is not an uncompressed tar archive", headerChangedAt(257)),
                Arguments.of("not allowed: ../a", good().file("../a", "").bytes()),
                Arguments.of(
                        "not allowed: a/../../b", good().file("a/../../b", "").bytes()),
                Arguments.of("not allowed: /etc/a", good().file("/etc/a", "").bytes()),
                Arguments.of("not allowed: a//b", good().file("a//b", "").bytes()),
                Arguments.of("not allowed: a?b", good().file("a\nb", "").bytes()),
                Arguments.of("not allowed: ./a", good().file("./a", "").bytes()),
                Arguments.of("nor a directory: a", good().member("a", '1', none).bytes()),
                Arguments.of("nor a directory: a", good().member("a", '2', none).bytes()),
                Arguments.of("nor a directory: a", good().member("a", '3', none).bytes()),
                Arguments.of("sparse file: a", good().member("a", 'S', none).bytes()),
                Arguments.of("damaged pax header", good().member("a", 'x', text).bytes()),
                Arguments.of(
                        "longer than 1024",
                        good().member("a", 'L', "a".repeat(2000).getBytes(StandardCharsets.US_ASCII))
                                .file("a", "")
                                .bytes()),
                Arguments.of(
                        "duplicate path: a",
                        good().file("a", "1").file("a", "2").bytes()),
                Arguments.of(
                        "duplicate path: a",
                        good().file("a", "").file("a/b", "").bytes()),
                Arguments.of(
                        "duplicate path: a",
                        good().file("a/b", "").file("a", "").bytes()),
                Arguments.of("duplicate path: provider.yaml", good().raw(good).bytes()),
                Arguments.of("more than 10000 members", many.bytes()),
                Arguments.of(
                        "trailing data", good().raw(new byte[1024]).raw(good).bytes()),
                Arguments.of(
                        "larger than 256 KiB", Archive.of("#".repeat(300 << 10)).bytes()),
                Arguments.of(
                        "line 1: provider.yaml: name", Archive.of("version: 1").bytes()));
    }

    @ParameterizedTest
    @MethodSource("bad")
    void rejectsAMalformedOrUnsafeArchive(String expected, byte[] archive) {
        Digest content = store.put(archive);

        for (Call command : List.<Call>of(providers::read, providers::unpacked)) {
            assertThatThrownBy(() -> command.with(content)).isInstanceOfSatisfying(RefusedException.class, e -> {
                assertThat(e.refusal()).isEqualTo(Refusal.PROVIDER_INVALID);
                assertThat(e.detail()).contains(expected);
            });
        }
        assertThat(folder.resolve("providers").resolve(content.hex())).doesNotExist();
    }

    private interface Call {
        Object with(Digest content) throws IOException;
    }

    @Test
    void contentRemovedDuringAReadIsReportedAsMissing() {
        Digest content = store.put(good().bytes());

        assertThatThrownBy(() -> new ProviderStore(new Swept(), folder).read(content))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.CONTENT_NOT_HERE));
    }

    /** A store whose content is removed immediately after it is opened. */
    private record Swept() implements ContentStore {
        @Override
        public Set<Digest> digests() {
            return Set.of();
        }

        @Override
        public Optional<Long> size(Digest content) {
            return Optional.empty();
        }

        @Override
        public InputStream open(Digest content, long offset) {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    throw new IOException("a chunk is missing");
                }
            };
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

    @Test
    void rejectsContentThatDoesNotMatchItsDigest() throws Exception {
        Digest content = store.put(good().bytes());
        store.corrupt(content, good().file("evil", "").bytes());

        assertThatThrownBy(() -> providers.unpacked(content)).hasMessageContaining("does not match");
        store.corrupt(content, good().bytes());
        assertThat(providers.unpacked(content).files()).isDirectoryNotContaining("glob:**evil");
    }
}
