package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Compares the test classes in the source tree with the commands of {@code .ci/run} and {@code .ci/full}. */
@EnabledOnOs(OS.LINUX)
class GatesTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern TEST_METHOD =
            Pattern.compile("(?m)^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\\b");
    private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?(abstract class|interface) ");

    /** The integration tests that {@code itests/pom.xml} excludes from the default build. */
    private static final Pattern NEEDS_PROFILE =
            Pattern.compile("(Slow|Long)IT\\.java|/(browser|kubernetes|netns|previous)/");

    private static List<String> steps;
    private static List<TestClass> classes;

    /** @param path relative to the root of the source tree */
    private record TestClass(String path) {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
        }

        String module() {
            return path.substring(0, path.indexOf("/src/"));
        }

        boolean isInDefaultBuild() {
            if (module().equals("itests") && name().endsWith("IT")) {
                return !NEEDS_PROFILE.matcher(path).find();
            }
            return name().endsWith("Test") && !path.contains("/itests/browser/");
        }

        boolean isRunBy(String step) {
            List<String> words = words(step);
            if (words.contains("surefire:test@controllers")) {
                return name().endsWith("ApiIT") && words.contains(module());
            }
            return words.contains(name());
        }
    }

    @BeforeAll
    static void read() throws IOException {
        steps = (list(".ci/run") + list(".ci/full")).lines().toList();
        classes = findTestClasses();
    }

    @Test
    void everyTestClassIsRunByAGate() {
        assertThat(classes)
                .filteredOn(test -> !test.isInDefaultBuild())
                .isNotEmpty()
                .filteredOn(test -> steps.stream().noneMatch(test::isRunBy))
                .as("classes that no gate runs; see docs/testing.md for the naming rules")
                .isEmpty();
    }

    /** Maven ignores a name that matches nothing, so a renamed class would leave the merge gate unnoticed. */
    @Test
    void everyClassThatAGateNamesExists() {
        assertThat(steps)
                .flatMap(GatesTest::words)
                .filteredOn(word -> word.matches("\\w+(IT|Measurement)"))
                .isNotEmpty()
                .isSubsetOf(classes.stream().map(TestClass::name).toList());
    }

    private static String list(String gate) throws IOException {
        return ExternalProgram.capture(List.of("bash", ROOT.resolve(gate).toString(), "--list"));
    }

    private static List<String> words(String step) {
        return List.of(step.split("[ ,]+"));
    }

    private static List<TestClass> findTestClasses() throws IOException {
        List<TestClass> found = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean generated = directory.endsWith("target") || directory.endsWith(".git");
                return generated ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String path = ROOT.relativize(file).toString();
                if (path.contains("/src/test/java/") && path.endsWith(".java") && isTestClass(file)) {
                    found.add(new TestClass(path));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** The name counts too, because a class may inherit all of its tests. */
    private static boolean isTestClass(Path file) throws IOException {
        String source = Files.readString(file);
        boolean hasTests = file.toString().endsWith("IT.java")
                || TEST_METHOD.matcher(source).find();
        return hasTests && !ABSTRACT.matcher(source).find();
    }
}
