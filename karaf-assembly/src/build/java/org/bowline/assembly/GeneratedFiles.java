package org.bowline.assembly;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Generates the third-party notices, SBOM, manual page, bash completion and changelog of the packaged agent. */
public final class GeneratedFiles {
    private GeneratedFiles() {}

    /** The arguments are the Maven module's directory, the version and the release timestamp. */
    public static void main(String[] args) throws Exception {
        Path module = Path.of(args[0]);
        Path home = module.resolve("target/assembly");
        List<ShippedJar> jars = jars(home);

        ThirdPartyFiles others = new ThirdPartyFiles(module.resolve("target/licenses"), jars);
        Files.writeString(home.resolve("THIRD-PARTY.txt"), others.notices());
        Files.writeString(home.resolve("sbom.cdx.json"), others.sbom(args[1]));

        Map<String, String> values = values(args[1], OffsetDateTime.parse(args[2]), ShippedCommand.of(jars));
        Path templates = module.resolve("src/main/deb/templates");
        Path share = module.resolve("target/deb/usr/share");
        fill(templates.resolve("bowline.1"), values, share.resolve("man/man1/bowline.1.gz"));
        fill(templates.resolve("changelog"), values, share.resolve("doc/bowline/changelog.gz"));
        fill(templates.resolve("completion.bash"), values, share.resolve("bash-completion/completions/bowline"));
    }

    private static List<ShippedJar> jars(Path home) throws IOException {
        List<ShippedJar> jars = new ArrayList<>();
        try (Stream<Path> all = Files.walk(home)) {
            for (Path file : all.filter(path -> path.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                jars.add(ShippedJar.read(home, file));
            }
        }
        return jars;
    }

    private static Map<String, String> values(String version, OffsetDateTime time, List<ShippedCommand> commands) {
        return Map.of(
                "@version@", version,
                "@date@", time.toLocalDate().toString(),
                "@time@", time.format(DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss Z", Locale.US)),
                "@commands@",
                        commands.stream()
                                .map(each -> ".TP\n.B " + roff(each.name()) + "\n\\&" + roff(each.description()))
                                .collect(Collectors.joining("\n")),
                "@options@",
                        commands.stream()
                                .map(each -> "        [" + each.name() + "]='" + String.join(" ", each.options()) + "'")
                                .collect(Collectors.joining("\n")));
    }

    private static String roff(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-");
    }

    private static void fill(Path template, Map<String, String> values, Path file) throws IOException {
        String text = Files.readString(template);
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace(value.getKey(), value.getValue());
        }
        Files.createDirectories(file.getParent());
        Files.write(file, file.toString().endsWith(".gz") ? gzip(text) : text.getBytes(StandardCharsets.UTF_8));
    }

    /** Compresses like {@code gzip -9n}, as Debian policy requires. */
    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes) {
            {
                def.setLevel(Deflater.BEST_COMPRESSION);
            }
        }) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        byte[] packed = bytes.toByteArray();
        packed[8] = 2; // the XFL byte (RFC 1952) records the compression level; Java leaves it unset
        return packed;
    }
}
