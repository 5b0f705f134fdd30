package org.bowline.itests.attack;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bowline.base.archive.TarHeader;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestTar;

/** Inputs that need far more memory than their sender spends. Add new kinds here, and every route receives them. */
final class Payloads {
    private static final String EMPTY_MAPPINGS = "{\"a\": [" + "{},".repeat(690_000) + "{}]}";

    private Payloads() {}

    /** Returns the start of a package whose header is 20 MB long. */
    static byte[] paddedPackage() {
        TestTar tar = new TestTar().file("oci-layout", utf8("{}"));
        for (String name : List.of("index.json", "envelope", "bowline-contents.json", "manifest", "config")) {
            tar.file(name, new byte[4_000_000]);
        }
        return Arrays.copyOf(tar.end(), 19_900_000);
    }

    /** Returns small charts with expensive values or schemas, by name. */
    static Map<String, byte[]> charts() throws IOException {
        String keys = IntStream.range(0, 10_000).mapToObj(i -> "k" + i + ": a").collect(Collectors.joining(", "));
        return Map.of(
                "mappings", chart("mappings", "values.yaml", EMPTY_MAPPINGS),
                "schema", chart("schema", "values.schema.json", EMPTY_MAPPINGS),
                "merges",
                        chart("merges", "values.yaml", "a: &a {" + keys + "}\nb: [" + "{<<: *a},".repeat(10_000) + "]"),
                "pointers", chart("pointers", "values.yaml", "? " + "k".repeat(100_000) + "\n: {" + keys + "}"));
    }

    static byte[] chart(String name, String file, String content) throws IOException {
        return TestImages.gzip(new TestTar()
                .file(name + "/Chart.yaml", utf8("{apiVersion: v2, name: " + name + ", version: 1.0.0}"))
                .file(name + "/" + file, utf8(content))
                .end());
    }

    /** Returns bodies for routes that accept files. */
    static List<byte[]> files() throws IOException {
        String tags = "%TAG !t! !" + "t".repeat(200_000) + "\n---\n[" + "!t!a 1,".repeat(4000) + "]";
        return List.of(
                utf8(EMPTY_MAPPINGS),
                compressedZeros(),
                new TestTar().file("provider.yaml", utf8(tags)).end(),
                TestImages.gzip(
                        new TestTar().file("tags/Chart.yaml", utf8(tags)).end()),
                new TestTar()
                        .file("oci-layout", utf8("{}"))
                        .file("index.json", utf8(EMPTY_MAPPINGS.replace("a", "manifests")))
                        .end());
    }

    /** Returns a tar.gz archive with one file that is larger than the heap. */
    private static byte[] compressedZeros() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        archive.write(TestImages.gzip(TarHeader.of("zeros", 256 << 20)));
        byte[] mebibyte = TestImages.gzip(new byte[1 << 20]);
        for (int i = 0; i <= 256; i++) {
            archive.write(mebibyte);
        }
        return archive.toByteArray();
    }

    /** Returns JSON bodies within the size limit. All are invalid, so that no route changes anything. */
    static List<String> json(List<String> fields) {
        List<String> bodies = new ArrayList<>(List.of("[".repeat(60_000)));
        for (String field : fields) {
            bodies.add("{\"" + field + "\": [" + "{},".repeat(20_000) + "{}], \"unknown\": 1}");
        }
        return bodies;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
