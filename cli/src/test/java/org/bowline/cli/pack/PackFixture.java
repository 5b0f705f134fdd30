package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bowline.base.archive.TarReader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.StrictJson;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code bowline pack kubernetes}, and reads the result. */
abstract class PackFixture {
    final Map<String, String> environment = new HashMap<>();
    final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @TempDir
    Path outputDirectory;

    /** Returns an ELF header that is followed by the name, so that all programs differ. */
    static byte[] program(String name, String architecture) {
        return ByteBuffer.allocate(64 + name.length())
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1})
                .putShort(18, (short) (architecture.equals("amd64") ? 62 : 183))
                .put(64, name.getBytes(UTF_8))
                .array();
    }

    static String digest(byte[] bytes) {
        return "sha256:" + Sha256.hex(bytes);
    }

    private int run(List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("kubernetes", "-o", outputDirectory + "/bundle.tar"));
        all.addAll(arguments);
        PrintStream stream = new PrintStream(log, true, UTF_8);
        log.reset();
        try {
            new Pack(stream, environment).run(new CommandLine("pack", all), stream);
            return 0;
        } catch (CliException e) {
            return e.report(stream);
        }
    }

    /** Packs a bundle, and returns its bytes. */
    byte[] pack(List<String> arguments) throws IOException {
        assertThat(run(arguments)).as("%s", log).isZero();
        Path bundle = outputDirectory.resolve("bundle.tar");
        byte[] bytes = Files.readAllBytes(bundle);
        Files.delete(bundle);
        assertThat(outputDirectory).isEmptyDirectory();
        return bytes;
    }

    /** Asserts that the command fails, mentions the values and leaves no file behind. */
    void assertRefused(List<String> arguments, int code, String... values) throws IOException {
        assertThat(run(arguments)).as("%s", log).isEqualTo(code);
        assertThat(log.toString(UTF_8).replaceFirst("(?s).*?bowline: ", "")).contains(values);
        assertThat(outputDirectory).isEmptyDirectory();
    }

    static KubernetesManifest manifest(byte[] bundle) throws IOException {
        return KubernetesManifest.verify(new ByteArrayInputStream(bundle), IOException::new);
    }

    static Map<String, byte[]> entries(byte[] archive) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        TarReader tar = new TarReader(new ByteArrayInputStream(archive), IOException::new);
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            entries.put(next.get().path(), tar.content().readAllBytes());
        }
        return entries;
    }

    /** An image with one layer. */
    record Image(JsonNode config, byte[] layer) {}

    /** Looks up an image in the OCI layout of an archive. */
    static Image image(byte[] archive, String name) throws IOException {
        Map<String, byte[]> files = entries(archive);
        for (JsonNode entry :
                StrictJson.MAPPER.readTree(files.get("index.json")).path("manifests")) {
            if (entry.at("/annotations/io.containerd.image.name").asString().equals(name)) {
                JsonNode manifest = StrictJson.MAPPER.readTree(blob(files, entry));
                return new Image(
                        StrictJson.MAPPER.readTree(blob(files, manifest.path("config"))),
                        blob(files, manifest.at("/layers/0")));
            }
        }
        throw new AssertionError("index.json does not list " + name);
    }

    private static byte[] blob(Map<String, byte[]> files, JsonNode descriptor) {
        byte[] blob = files.get("blobs/" + descriptor.path("digest").asString().replace(':', '/'));
        assertThat(blob).hasSize(descriptor.path("size").asInt());
        assertThat(digest(blob)).isEqualTo(descriptor.path("digest").asString());
        return blob;
    }
}
