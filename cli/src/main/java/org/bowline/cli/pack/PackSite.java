package org.bowline.cli.pack;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.applications.values.Values;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.Requirement;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.CodeKind;
import org.bowline.cli.CliException;
import org.bowline.cli.release.ArchiveFile;
import org.bowline.cli.release.ReleaseFile;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteDefinition.SharedSetting;
import org.bowline.site.file.SiteFileException;
import org.bowline.site.file.SiteTemplate;
import org.bowline.site.file.Variable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code bowline pack site.yaml}: checks a site file, and packs it with everything that it refers to. */
final class PackSite {
    static final String HELP = """
            Usage: bowline pack site.yaml [OPTION...]
            Builds a site package: one file with the releases, settings, Kubernetes bundle and applications of a
            whole site. Checks the site file, and renders each chart with its values. Accepts --key, --split, -o,
            --helm, --uncompressed, --mirror and --plain-http, and:

              --have FILE              Omit what is in a site's receipt or in an earlier site package. With the
                                       receipts of several sites, omit what all of them have.

            "bowline pack --site-schema" prints the JSON Schema of the site file, for an editor.

            Example:
              bowline pack site.yaml --have aurora.receipt --key acme.key
            """;

    private final PackOptions options;
    private final PrintStream log;
    private final Map<String, String> environment;
    private final SiteDocument file;
    private final SiteSchema schema = new SiteSchema();
    private Optional<KubernetesManifest> kubernetes = Optional.empty();

    PackSite(PackOptions options, PrintStream log, Map<String, String> environment) throws IOException {
        this.options = options;
        this.log = log;
        this.environment = environment;
        if (!options.values.isEmpty()
                || !options.images.isEmpty()
                || options.version != null
                || options.listImages
                || options.optionalImages) {
            throw options.line.usageError("a site file has its own version, values and images");
        }
        file = new SiteDocument(options.line.input(options.sources.get(0)));
    }

    /** Returns whether the options name a site file, and not Kubernetes manifests, which need a name. */
    static boolean isSiteFile(PackOptions options) throws IOException {
        Path source = Path.of(options.sources.get(0));
        if (options.sources.size() > 1
                || options.name != null
                || !source.toString().matches(".*\\.ya?ml")) {
            return false;
        }
        if (!Files.isRegularFile(source)) {
            return true; // for the clearer error
        }
        try (Stream<String> lines = Files.lines(source, StandardCharsets.ISO_8859_1)) {
            return lines.noneMatch(line -> line.startsWith("kind:"));
        }
    }

    void run(PrintStream out) throws IOException {
        Destinations sites = Destinations.read(options.have);
        SiteDefinition example = checkFile();
        String name = file.json().path("name").asString("");
        long version = file.json().path("version").asLong(0);
        String suffix = options.have.isEmpty() ? ".site.tar" : ".update.site.tar";
        Path target = options.output != null ? options.output : options.line.output(name + "-" + version + suffix);
        try (Workspace workspace = new Workspace(target)) {
            SiteParts parts = new SiteParts(workspace, sites.inventory(), log);
            JsonNode definition = addParts(example, parts, workspace);
            file.requireNoProblems();
            SiteManifest manifest = manifest(name, version, definition, parts, sites);
            sites.check(file, manifest, kubernetes);
            file.requireNoProblems();
            example.kubernetes().stream()
                    .flatMap(desired -> sites.missingHosts(desired).stream())
                    .forEach(warning -> log.println("Warning: " + warning + "."));

            Envelope envelope = manifest.toEnvelope();
            PackageHeader header =
                    new PackageHeader(options.key == null ? envelope : options.key.sign(envelope), parts.contents());
            log.println("Writing " + target);
            report(header, workspace.publish(target, stream -> parts.write(header, stream), options.partSize), out);
        }
    }

    private static SiteManifest manifest(
            String name, long version, JsonNode definition, SiteParts parts, Destinations sites) throws CliException {
        try {
            return new SiteManifest(name, version, definition.toString(), parts.listed(), sites.recipients());
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed("The site cannot be packed: " + e.getMessage(), "Fix the site file");
        }
    }

    /** Checks everything that needs no other tool, and returns the definition with an example for each variable. */
    private SiteDefinition checkFile() throws IOException {
        file.keepSpelling(schema);
        schema.validate(file.json()).forEach(file::report);
        file.requireNoProblems();
        includeValues();
        file.requireNoProblems();
        List<SiteDefinition> resolved = new ArrayList<>();
        file.check("", () -> {
            SiteTemplate template = new SiteTemplate(file.json());
            resolved.add(template.resolve(
                    template.variables().stream().collect(Collectors.toMap(Variable::name, Variable::sample))));
            SiteValues.problems(template, schema).forEach(file::report);
        });
        file.requireNoProblems();
        resolved.get(0).settings().forEach(this::checkSecrets);
        return resolved.get(0);
    }

    private void includeValues() throws IOException {
        JsonNode applications = file.json().path("applications");
        for (int i = 0; i < applications.size(); i++) {
            ObjectNode entry = (ObjectNode) applications.get(i);
            if (entry.path("values").isString()) {
                file.check(
                        "/applications/" + i + "/values",
                        () -> entry.set("values", file.include(input(entry.path("values")))));
            }
        }
    }

    private void checkSecrets(SharedSetting setting) {
        setting.values().forEach((field, values) -> {
            String pointer = Pointers.child(Pointers.child("/settings", setting.pid()), field);
            boolean isSet =
                    !values.isEmpty() || !file.json().at(pointer).asString("").isEmpty(); // a variable can be empty
            boolean fromSecret = setting.secrets().containsKey(field);
            Optional<Boolean> secret = schema.isSecret(setting.pid(), field);
            if (isSet && secret.orElse(fromSecret) != fromSecret) {
                file.report(new SiteFileException(
                        pointer,
                        fromSecret ? "the site would show this value" : "its variable must have the type secret"));
            } else if (isSet && secret.isEmpty() && !fromSecret && Values.isSecretName(field)) {
                log.println("Warning: The site and its receipts will show %s of %s, unless it is a secret variable."
                        .formatted(field, setting.pid()));
            }
        });
    }

    /** Returns a copy of the site file in which digests replace the paths. */
    private JsonNode addParts(SiteDefinition example, SiteParts parts, Workspace workspace) throws IOException {
        ObjectNode definition = file.json().deepCopy().asObject();
        List<ReleaseManifest> earlier = new ArrayList<>();
        for (int i = 0; i < example.releases().size(); i++) {
            int index = i;
            ArrayNode releases = definition.withArrayProperty("releases");
            file.check(
                    "/releases/" + i,
                    () -> releases.set(
                            index,
                            parts.add(release(releases.get(index), earlier)).value()));
        }
        if (definition.path("kubernetes") instanceof ObjectNode section) {
            file.check(
                    "/kubernetes/bundle",
                    () -> section.put(
                            "bundle", parts.add(bundle(section.path("bundle"))).value()));
        }
        Map<Requirement, SiteDefinition.Application> claims = new HashMap<>();
        for (int i = 0; i < example.applications().size(); i++) {
            String pointer = "/applications/" + i;
            ObjectNode entry = (ObjectNode) definition.at(pointer);
            SiteApplication application = new SiteApplication(
                    file,
                    pointer,
                    example.applications().get(i),
                    claims,
                    kubernetes,
                    options,
                    environment,
                    workspace,
                    log);
            file.check(
                    pointer, () -> entry.put("package", application.addTo(parts).value()));
            entry.remove(List.of("chart", "images", "notSecret"));
        }
        return definition;
    }

    private Path input(JsonNode path) throws CliException {
        return options.line.input(file.resolve(path.asString("")).toString());
    }

    /** @param earlier the releases that the file lists before this one, which is added */
    private Path release(JsonNode path, List<ReleaseManifest> earlier) throws IOException {
        ReleaseFile release = ReleaseFile.open(input(path));
        release.verify();
        if (release.envelope().keys().isEmpty()) {
            throw CliException.preconditionFailed(
                    release.path() + " is not signed, so every site would refuse it", "Sign it with bowline sign");
        }
        for (ReleaseManifest first : earlier) {
            requireCanFollow(first, release.manifest());
        }
        earlier.add(release.manifest());
        return release.path();
    }

    /** Only releases with the same name have an order. */
    static void requireCanFollow(ReleaseManifest first, ReleaseManifest second) throws CliException {
        boolean sameName = first.name().equals(second.name());
        if (sameName && second.sequence() < first.sequence() && !second.older()) {
            throw CliException.preconditionFailed(
                    "%s has a lower sequence number than %s, so it cannot be rolled out after it"
                            .formatted(second.title(), first.title()),
                    "List the releases in the order of their sequence numbers");
        }
        List<String> shared = affectedFeatures(first);
        shared.retainAll(affectedFeatures(second));
        if (!sameName && !shared.isEmpty()) {
            throw CliException.preconditionFailed(
                    "the releases %s and %s both contain %s, so they would replace each other"
                            .formatted(first.name(), second.name(), shared.getFirst()),
                    "Build one release with the versions that the site should run");
        }
    }

    private static List<String> affectedFeatures(ReleaseManifest release) {
        List<String> names = new ArrayList<>();
        release.features().forEach(feature -> names.add(feature.name()));
        if (!release.product().isEmpty()) {
            names.add(ReleaseManifest.AGENT_FEATURE);
        }
        return names;
    }

    private Path bundle(JsonNode path) throws IOException {
        Path bundle = input(path);
        log.println("Checking " + bundle);
        String fix = "Use an uncompressed file from bowline pack kubernetes";
        try (InputStream in = new BufferedInputStream(Files.newInputStream(bundle), 64 << 10)) {
            kubernetes = Optional.of(KubernetesManifest.verify(
                    in, problem -> CliException.preconditionFailed(bundle + " " + problem, fix)));
        }
        new ArchiveFile(bundle, CodeKind.KUBERNETES).envelope(); // checks that it matches any signature
        return bundle;
    }

    private static void report(PackageHeader header, List<Path> files, PrintStream out) throws IOException {
        out.println("Packed the site " + SiteManifest.of(header.envelope()).title() + ":");
        PackApplication.listFiles(files, header, out);
        out.printf(
                "At the site, upload %s in the Local UI, or run: bowline site:apply %s%n",
                files.size() == 1 ? "it" : "all parts", files.get(0).getFileName());
    }
}
