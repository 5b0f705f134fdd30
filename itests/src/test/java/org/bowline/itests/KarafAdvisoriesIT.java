package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the assessment in the security guide with the packaged agent. */
class KarafAdvisoriesIT {
    private static final Pattern VERSION = Pattern.compile("(?<=includes Apache Karaf )\\d+\\.\\d+\\.\\d+");
    private static final Pattern ABSENT = Pattern.compile("org\\.apache\\.karaf[\\w.]+(?=.*\\| Not included)");

    @Test
    void thePackageHasTheAssessedVersionAndLacksTheAffectedComponents() throws IOException {
        String guide = Files.readString(Path.of("../docs/security.md"));
        String version =
                VERSION.matcher(guide).results().findFirst().orElseThrow().group();
        List<String> absent =
                ABSENT.matcher(guide).results().map(MatchResult::group).toList();

        assertThat(absent).isNotEmpty();
        try (Stream<Path> files = Files.walk(TestAgents.home())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .contains("org.apache.karaf.main-" + version + ".jar")
                    .noneMatch(name -> absent.stream().anyMatch(name::startsWith));
        }
    }
}
