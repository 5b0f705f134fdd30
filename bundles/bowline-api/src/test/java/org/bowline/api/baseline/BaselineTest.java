package org.bowline.api.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Compares the exported packages with the previous release's API, which is listed in {@code src/test/baseline/api.txt}.
 * {@code -Dbaseline=take} regenerates that file; use it only when making a release.
 */
class BaselineTest {
    private static final Path FILE = Path.of("src/test/baseline/api.txt");
    private static final String PEERS = "org.bowline.api.peers";

    private static List<String> current = List.of();

    @BeforeAll
    static void read() throws IOException {
        current = Listing.of(Path.of("target/classes"));
        if (System.getProperty("baseline", "").equals("take")) {
            Files.createDirectories(FILE.getParent());
            Files.write(FILE, current);
        }
    }

    @Test
    void packageVersionsReflectAllApiChanges() throws IOException {
        assertThat(Steps.missing(Files.readAllLines(FILE), current))
                .as("versions that must be increased; see docs/api-versions.md")
                .isEmpty();
    }

    @Test
    void aListingContainsEverythingThatBndCompares() throws IOException {
        assertThat(Steps.missing(current, current)).isEmpty();
        assertThat(current).anyMatch(line -> line.contains("package minor/major " + PEERS));
    }

    @Test
    void removingAMethodRequiresANewMajorVersion() throws IOException {
        List<String> extended = with(current, PEERS + ".Presence", "method minor/major old()");
        Version old = version();
        Version minor = new Version(old.getMajor(), old.getMinor() + 1, 0);
        Version major = new Version(old.getMajor() + 1, 0, 0);

        assertThat(Steps.missing(extended, current))
                .singleElement()
                .asString()
                .contains(PEERS + " is still " + old + ", but must be at least " + major)
                .contains("- /" + PEERS + ".Presence/old()")
                .contains("raise @Version in bundles/bowline-api/src/main/java/org/bowline/api");
        assertThat(Steps.missing(extended, withVersion(current, minor))).isNotEmpty();
        assertThat(Steps.missing(extended, withVersion(current, major))).isEmpty();
    }

    @Test
    void addingAMethodRequiresANewMinorVersion() throws IOException {
        List<String> extended = with(current, PEERS + ".Presence", "method minor/major added()");
        Version old = version();
        Version minor = new Version(old.getMajor(), old.getMinor() + 1, 0);

        assertThat(Steps.missing(current, extended))
                .singleElement()
                .asString()
                .contains(PEERS + " is still " + old + ", but must be at least " + minor)
                .contains("+ /" + PEERS + ".Presence/added()");
        assertThat(Steps.missing(current, withVersion(extended, minor))).isEmpty();
    }

    @Test
    void removingAnExportedPackageIsAlwaysReported() throws IOException {
        List<String> extended = new ArrayList<>(current);
        extended.add(2, "  package minor/major org.bowline.api.gone");
        extended.add(3, "   version ignored/ignored 1.0.0");

        assertThat(Steps.missing(extended, current))
                .singleElement()
                .asString()
                .contains("org.bowline.api.gone is no longer exported");
    }

    /** Returns a copy of the listing with an extra line under the given type. */
    private static List<String> with(List<String> lines, String type, String line) {
        List<String> extended = new ArrayList<>(lines);
        int index = index(extended, " " + type);
        String indent = extended.get(index).replaceFirst("\\S.*", "");
        extended.add(index + 1, indent + " " + line);
        return extended;
    }

    /** Returns a copy of the listing with a different version for the package under test. */
    private static List<String> withVersion(List<String> lines, Version version) {
        List<String> changed = new ArrayList<>(lines);
        changed.set(versionIndex(changed), "   version ignored/ignored " + version);
        return changed;
    }

    private static Version version() {
        return Version.parseVersion(current.get(versionIndex(current)).replaceFirst(".* ", ""));
    }

    private static int versionIndex(List<String> lines) {
        int index = index(lines, " " + PEERS);
        while (!lines.get(index).startsWith("   version ")) {
            index++;
        }
        return index;
    }

    private static int index(List<String> lines, String suffix) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).endsWith(suffix)) {
                return i;
            }
        }
        throw new IllegalArgumentException("no line ends with" + suffix);
    }
}
