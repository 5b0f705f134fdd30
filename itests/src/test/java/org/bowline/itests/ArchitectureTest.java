package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the architecture rules against the built OSGi bundles. */
class ArchitectureTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final int MAX_FILE_LINES = 400;

    /** Matches a package exported by bowline-api or by a module itself. The capturing group names the owning module. */
    private static final Pattern API = Pattern.compile("org\\.bowline\\.(?:api\\.(\\w+).*|(\\w+)(?:\\.\\w+)?\\.api)");

    /** The layer of each module. A module may call only modules in lower layers. */
    private static final Map<String, Integer> LAYERS = Map.ofEntries(
            Map.entry("spi", 7),
            Map.entry("operation", 0),
            Map.entry("plan", 0),
            Map.entry("kubernetes", 0),
            Map.entry("kubernetes-client", 0),
            Map.entry("identity", 1),
            Map.entry("transport", 2),
            Map.entry("peers", 3),
            Map.entry("group", 4),
            Map.entry("audit", 4),
            Map.entry("pairing", 5),
            Map.entry("content", 5),
            Map.entry("settings", 6),
            Map.entry("cluster", 6),
            Map.entry("update", 6),
            Map.entry("driver", 8),
            Map.entry("applications", 10),
            Map.entry("graphs", 10),
            Map.entry("site", 11),
            Map.entry("volumes", 9),
            Map.entry("ingress", 9),
            Map.entry("network-policy", 9),
            Map.entry("monitoring", 7),
            Map.entry("backup", 7),
            Map.entry("power", 7),
            Map.entry("time", 7),
            Map.entry("join-tokens", 7),
            Map.entry("rest", 8),
            Map.entry("registry", 7),
            Map.entry("local-ui", 8),
            Map.entry("shell", 8));

    /** Exceptions that let a module use a package in the same or a higher layer, each with its reason. */
    private static final Map<String, String> ALLOWED = Map.of(
            "content -> pairing", "LinkParticipant: pairing asks the modules what data a joining host has",
            "content -> settings", "SettingsForm: the transfer limit is a setting",
            "cluster -> settings", "Settings: a site can forbid unsigned providers",
            "update -> settings", "SettingsForm: the allowed publishers are a setting",
            "pairing -> cluster", "Cluster: the host table shows which hosts are in use, and their roles",
            "pairing -> content", "ContentReport: the host table shows each host's sync state",
            "driver-kubernetes -> rest", "Accounts: a kubeconfig ends with the user or API token that created it",
            "rest -> shell", "RemoteShell: REST authenticates users who run remote commands",
            "shell -> rest", "Accounts, SiteCertificate: REST owns the accounts, and the shell restores lost access");

    /** Large libraries, mapped to a pattern of the modules that may use them. */
    private static final Map<String, String> LIBRARY_USERS = Map.of(
            "org.bouncycastle",
            "identity|driver-kubernetes|ingress",
            "io.fabric8",
            "kubernetes-client|driver-kubernetes|ingress|network-policy|applications|volumes|graphs",
            "org.apache.sshd",
            "transport-ssh",
            "org.apache.ratis",
            "group",
            "org.apache.felix.hc",
            "monitoring",
            "com.google.protobuf",
            "volumes",
            "com.sun.jna",
            "volumes|driver-kubernetes|time",
            "com.github.luben.zstd",
            "content|volumes");

    /** Metaphors that must not be used as names, and the terms to use instead. */
    private static final Map<String, String> METAPHORS = Map.ofEntries(
            Map.entry("room", "module"),
            Map.entry("house", "framework, agent"),
            Map.entry("floor", "layer, minimum"),
            Map.entry("cellar", "base"),
            Map.entry("door", "server, listener"),
            Map.entry("face", "via, interface"),
            Map.entry("desk", "commands, service"),
            Map.entry("crew", "hosts"),
            Map.entry("judge", "verifier, check"),
            Map.entry("soak", "canary observation period"),
            Map.entry("wish", "request"),
            Map.entry("deed", "action"),
            Map.entry("bench", "fixture"),
            Map.entry("likewise", "repeat the statement"));

    /** JDK names that contain a banned word. */
    private static final Pattern ALLOWED_JDK_NAMES = Pattern.compile("Math\\.floor|floor(Key|Entry|Mod|Div)");

    /** Matches words in text and in CamelCase names. */
    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])");

    @Test
    void namesAndTextAvoidMetaphors() throws IOException {
        List<Path> files = files("", ".java", ".ts", ".tsx", ".css", ".md", ".xml", ".yaml", ".cfg", ".properties");
        files.remove(ROOT.resolve("itests/src/test/java/org/bowline/itests/ArchitectureTest.java"));
        Set<String> found = new TreeSet<>();
        for (Path file : files) {
            String text = ALLOWED_JDK_NAMES.matcher(Files.readString(file)).replaceAll("");
            Matcher words = WORD.matcher(ROOT.relativize(file) + "\n" + text);
            while (words.find()) {
                String word = words.group().toLowerCase(Locale.ROOT).replaceFirst("s$", "");
                if (METAPHORS.containsKey(word)) {
                    found.add(ROOT.relativize(file) + ": " + words.group() + ", use " + METAPHORS.get(word));
                }
            }
        }

        assertThat(found).as("metaphors in names and text").isEmpty();
    }

    @Test
    void onlyApiPackagesAreExported() {
        for (Path bundle : bundles()) {
            String exports = manifest(bundle, "Export-Package");
            for (String exported : packages(exports)) {
                if (module(bundle).equals("kubernetes-client") && exported.startsWith("io.fabric8.")) {
                    continue; // its API consists of these types
                }
                assertThat(exported)
                        .as(bundle.getFileName() + " exports")
                        .matches("org\\.bowline\\.(%s\\.api|api|spi)(\\..*)?"
                                .formatted(module(bundle).replace("-", "\\.?")));
            }
        }
    }

    @Test
    void modulesCallLowerLayersOnly() {
        for (Path bundle : bundles()) {
            String module = module(bundle);
            for (String imported : packages(manifest(bundle, "Import-Package"))) {
                Matcher api = API.matcher(imported);
                if (!module.equals("api") && api.matches()) {
                    String owner = api.group(1) != null ? api.group(1) : api.group(2);
                    assertThat(mayUse(module, owner))
                            .as(module + " uses " + imported + ", which is not in a lower layer")
                            .isTrue();
                }
            }
        }
    }

    private static boolean mayUse(String module, String owner) {
        return module.replaceFirst("^(transport|driver)-.*", "$1").equals(owner)
                || layer(owner) < layer(module)
                || ALLOWED.containsKey(module + " -> " + owner);
    }

    private static int layer(String module) {
        Integer layer = LAYERS.get(module.replaceFirst("^(transport|driver)-.*", "$1"));
        return assertThat(layer).as("layer of " + module).isNotNull().actual();
    }

    @Test
    void onlyOneModuleUsesALargeLibrary() {
        for (Path bundle : bundles()) {
            for (String imported : packages(manifest(bundle, "Import-Package"))) {
                LIBRARY_USERS.forEach((library, user) -> {
                    if (imported.startsWith(library)) {
                        assertThat(module(bundle))
                                .as("the module that imports " + imported)
                                .matches(user);
                    }
                });
            }
        }
    }

    /** A second writer would need its own rule for which volume is current. Other modules read the cache. */
    @Test
    void onlyTheVolumesModuleWritesPersistentVolumes() throws IOException {
        Pattern access =
                Pattern.compile("persistentVolumes\\(\\)|PersistentVolume(Builder|\\.class)|kind: PersistentVolume\\b");
        Set<String> modules = new TreeSet<>();
        for (Path bundle : bundles()) {
            for (Path file : files(bundle.resolve("src/main").toString(), ".java", ".yaml")) {
                if (access.matcher(Files.readString(file)).find()) {
                    modules.add(module(bundle));
                }
            }
        }

        assertThat(modules).containsExactly("kubernetes-client", "volumes");
    }

    /** The installer must keep working while the API or a library used by the modules is being replaced. */
    @Test
    void theInstallerUsesNoClassOfAnotherModule() {
        Path installer = ROOT.resolve("bundles/bowline-installer");
        assertThat(packages(manifest(installer, "Import-Package")))
                .as("the installer's imports")
                .isNotEmpty()
                .allMatch(imported -> Stream.of(
                                "java.",
                                "org.osgi.framework",
                                "org.osgi.service.cm",
                                "org.osgi.service.component.runtime",
                                "org.osgi.util.promise", // the return type of its methods
                                "org.apache.karaf.features",
                                "org.slf4j",
                                "org.jspecify")
                        .anyMatch(imported::startsWith));
    }

    @Test
    void everyApiPackageIsDocumented() throws IOException {
        Set<Path> folders = new HashSet<>();
        files("bundles/bowline-api/src/main/java", ".java").forEach(file -> folders.add(file.getParent()));
        for (Path folder : folders) {
            String info = Files.readString(folder.resolve("package-info.java"));
            assertThat(info).as(folder.toString()).startsWith("/**").contains("@Version", "@NullMarked");
        }
    }

    @Test
    void noSourceFileExceedsTheLineLimit() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (Path file : files("", ".java", ".ts", ".tsx", ".css")) {
            long lines = Files.readString(file).lines().count();
            if (lines > MAX_FILE_LINES) {
                tooLong.add(ROOT.relativize(file) + ": " + lines);
            }
        }
        assertThat(tooLong).as("files over " + MAX_FILE_LINES + " lines").isEmpty();
    }

    @Test
    void documentedPluginCodeMatchesTheTestedExample() throws IOException {
        StringBuilder plugin = new StringBuilder();
        for (Path file : files("examples/hello/src", ".java", ".js")) {
            plugin.append(Files.readString(file).replaceAll("\\s+", " "));
        }
        Matcher excerpts = Pattern.compile("(?s)```(?:java|js)(.*?)```")
                .matcher(Files.readString(ROOT.resolve("docs/plugins.md")));

        assertThat(plugin)
                .contains(excerpts.results()
                        .map(excerpt -> excerpt.group(1).replaceAll("\\s+", " "))
                        .toList());
    }

    /** Users copy the example plug-in, so its pom has no parent and must repeat the versions. */
    @Test
    void theExamplePluginUsesTheSameVersionsAsTheParentPom() throws IOException {
        String plugin = Files.readString(ROOT.resolve("examples/hello/pom.xml"));
        Map<String, String> own = versions(plugin);
        own.remove("hello");
        Map<String, String> parent = versions(Files.readString(ROOT.resolve("pom.xml")));

        assertThat(plugin).doesNotContain("<parent>");
        assertThat(own).containsKey("bowline-spi");
        assertThat(parent).containsAllEntriesOf(own);
        assertThat(ROOT.resolve("docs/plugins.md")).content().contains("-Dversion=" + parent.get("bowline"));
    }

    /** Returns the versions declared in a pom, keyed by artifact or formatter, with properties resolved. */
    private static Map<String, String> versions(String pom) {
        Map<String, String> versions = new HashMap<>();
        Matcher named = Pattern.compile("([\\w.-]+)(?:</artifactId)?>\\s*<version>(?:\\$\\{(.+)}|(.+))</version>")
                .matcher(pom);
        while (named.find()) {
            String version = named.group(3);
            if (version == null) {
                String tag = named.group(2).replace("project.", "");
                version = pom.split("</?" + Pattern.quote(tag) + ">")[1];
            }
            versions.put(named.group(1), version);
        }
        return versions;
    }

    /** Without these dependencies, a parallel build could package the agent before all modules are built. */
    @Test
    void theFeaturesDependOnEveryModuleThatTheyName() throws IOException {
        Path features = ROOT.resolve("features");
        String pom = Files.readString(features.resolve("pom.xml"));
        String named = Files.readString(features.resolve("src/main/feature/features.xml"));

        assertThat(Pattern.compile("mvn:org\\.bowline/([a-z-]+)").matcher(named).results())
                .isNotEmpty()
                .allMatch(bundle -> pom.contains("<artifactId>" + bundle.group(1) + "<"));
    }

    /** The documentation and the Local UI must mention only commands that exist. */
    @Test
    void documentedCommandsExist() throws IOException {
        Pattern declared = Pattern.compile("scope = \"([a-z-]+)\",\\s+name = \"([a-z-]+)\"");
        Set<String> commands = new HashSet<>();
        for (Path file : files("bundles", "Command.java", "Commands.java")) {
            declared.matcher(Files.readString(file))
                    .results()
                    .forEach(found -> commands.add(found.group(1) + ":" + found.group(2)));
        }
        String scopes = String.join("|", commands).replaceAll(":[a-z-]+", "");
        Pattern named = Pattern.compile("(?<![\\w/-])(" + scopes + "):(?!latest\\b|port\\b)[a-z][a-z-]*");
        List<Path> texts = files("bundles", ".ts", ".tsx");
        texts.addAll(files("", ".md"));
        for (Path text : texts) {
            List<String> mentioned = named.matcher(Files.readString(text))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            assertThat(commands).as("commands that %s names", text).containsAll(mentioned);
        }
    }

    @Test
    void allModulesAreChecked() {
        assertThat(bundles()).hasSizeGreaterThan(9);
    }

    /** Lists the project's files under a directory that have one of the given suffixes, excluding build output. */
    private static List<Path> files(String folder, String... endings) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(ROOT.resolve(folder), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                boolean written = path.endsWith("target") || path.endsWith(".git");
                return written ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                if (Stream.of(endings).anyMatch(path.toString()::endsWith)) {
                    found.add(path);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** All modules except bowline-base, which is not an OSGi bundle, but is embedded in the modules that need it. */
    private static List<Path> bundles() {
        try (Stream<Path> all = Files.list(ROOT.resolve("bundles"))) {
            return all.filter(path -> Files.exists(path.resolve("pom.xml")) && !path.endsWith("bowline-base"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String module(Path bundle) {
        return bundle.getFileName().toString().replaceFirst("^bowline-", "");
    }

    private static String manifest(Path bundle, String header) {
        Path file = bundle.resolve("target/classes/META-INF/MANIFEST.MF");
        try (InputStream in = Files.newInputStream(file)) {
            String value = new Manifest(in).getMainAttributes().getValue(header);
            return value == null ? "" : value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The package names in a header, without attributes. */
    private static List<String> packages(String header) {
        String bare = Pattern.compile("\"[^\"]*\"").matcher(header).replaceAll("");
        return Stream.of(bare.split(","))
                .map(clause -> clause.replaceFirst(";.*", "").strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
