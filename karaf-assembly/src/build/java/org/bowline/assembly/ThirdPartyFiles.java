package org.bowline.assembly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Generates {@code THIRD-PARTY.txt} and {@code sbom.cdx.json} from the jars of the packaged agent. Maven's dependency
 * list is not sufficient, because it omits libraries that come from Karaf features or are embedded in other jars.
 */
final class ThirdPartyFiles {
    private static final Pattern APACHE = Pattern.compile("Apache-2\\.0|apache\\.org/licenses/LICENSE-2\\.0");
    private static final String RULE = "=".repeat(100);

    private final Path tables;
    private final List<List<String>> licenses;
    private final List<List<String>> embedded;
    private final Map<String, ShippedJar> jars = new TreeMap<>();

    /** @param tables the directory that contains {@code licenses.txt}, {@code embedded.txt} and the licence texts */
    ThirdPartyFiles(Path tables, List<ShippedJar> jars) throws IOException {
        this.tables = tables;
        this.licenses = rows(tables.resolve("licenses.txt"));
        this.embedded = rows(tables.resolve("embedded.txt"));
        jars.forEach(jar -> this.jars.put(jar.purl(), jar));
    }

    private static List<List<String>> rows(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" \\| ")))
                .toList();
    }

    private Set<String> inside(ShippedJar jar) {
        Set<String> all = new TreeSet<>(jar.embedded());
        all.removeIf(purl -> purl.startsWith("pkg:maven/org.bowline/"));
        embedded.stream()
                .filter(row -> row.get(0).equals(ShippedJar.name(jar.purl())))
                .forEach(row -> all.add(row.get(1)));
        if (jar.isOwn() && jar.foreign() && all.isEmpty()) {
            throw new IllegalStateException(
                    jar.purl() + " contains third-party classes: list their libraries in embedded.txt");
        }
        return all;
    }

    /** Returns the matching row of {@code licenses.txt}, or a generated row for an Apache-licensed jar. */
    private List<String> license(String purl) {
        for (List<String> row : licenses) {
            if (purl.startsWith(row.get(0))) {
                return row;
            }
        }
        ShippedJar jar = jars.get(purl);
        if (jar != null && (jar.isOwn() || APACHE.matcher(jar.license()).find())) {
            return List.of(purl, "Apache-2.0");
        }
        throw new IllegalStateException("The licence of " + purl + " is unknown: add it to licenses.txt");
    }

    /** Returns the list of libraries, followed by each distinct licence and notice. */
    String notices() throws IOException {
        StringBuilder out = new StringBuilder("""
                Bowline contains the following libraries. Indented ones are fully or partly embedded in the one above.
                Their sources are available from Maven Central or npm under these names. Licence identifiers are from
                https://spdx.org/licenses.

                """);
        Map<String, Set<String>> users = new LinkedHashMap<>();
        for (ShippedJar jar : jars.values()) {
            Set<String> inside = inside(jar);
            if (!jar.isOwn() || !inside.isEmpty()) {
                list(out, "", jar.purl(), users);
                for (String purl : inside) {
                    list(out, "    ", purl, users);
                }
                jar.texts().forEach(text -> use(users, text, jar.purl()));
            }
        }
        users.forEach(
                (text, purls) -> out.append(String.join("\n", "", RULE, String.join("\n", purls), RULE, "", text, "")));
        return out.toString();
    }

    private void list(StringBuilder out, String indent, String purl, Map<String, Set<String>> users)
            throws IOException {
        List<String> license = license(purl);
        out.append(indent + purl + ": " + license.get(1) + "\n");
        if (license.size() > 2) {
            String text = Files.readString(tables.resolve(license.get(1).split(" ")[0] + ".txt"));
            use(users, license.get(2) + "\n\n" + text.strip(), purl);
        }
    }

    private static void use(Map<String, Set<String>> users, String text, String purl) {
        users.computeIfAbsent(text, any -> new TreeSet<>()).add(purl);
    }

    /** Returns a CycloneDX 1.5 SBOM. The timestamp and serial number are omitted to keep the build reproducible. */
    String sbom(String version) throws IOException, NoSuchAlgorithmException {
        List<String> components = new ArrayList<>();
        for (ShippedJar jar : jars.values()) {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar.file()));
            List<String> inside = inside(jar).stream()
                    .map(purl -> "\n      {" + fields(purl) + "}")
                    .toList();
            components.add("    {%s, \"hashes\": [{\"alg\": \"SHA-256\", \"content\": \"%s\"}], \"components\": [%s]}"
                    .formatted(fields(jar.purl()), HexFormat.of().formatHex(hash), String.join(",", inside)));
        }
        return """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.5",
                  "version": 1,
                  "metadata": {"component": {%s}},
                  "components": [
                %s
                  ]
                }
                """.formatted(
                        "\"type\": \"application\", \"name\": \"bowline\", \"version\": \"" + version + "\"",
                        String.join(",\n", components));
    }

    /** Package URLs and SPDX expressions never need JSON escaping. */
    private String fields(String purl) {
        String[] path = purl.split("/");
        String group = path.length > 2 ? " \"group\": \"" + path[1] + "\"," : "";
        String version = purl.contains("@") ? " \"version\": \"" + purl.split("@")[1] + "\"," : "";
        return "\"type\": \"library\",%s \"name\": \"%s\",%s \"purl\": \"%s\", \"licenses\": [{\"expression\": \"%s\"}]"
                .formatted(
                        group,
                        ShippedJar.name(purl),
                        version,
                        purl,
                        license(purl).get(1));
    }
}
