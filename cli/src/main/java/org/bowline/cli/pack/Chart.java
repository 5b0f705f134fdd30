package org.bowline.cli.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.ChartObject;
import org.bowline.base.application.Manifests;
import org.bowline.base.archive.BoundedGzipInputStream;
import org.bowline.base.archive.TarReader;
import org.bowline.base.json.Json;
import org.bowline.base.json.StrictJson;
import org.bowline.base.yaml.YamlException;
import org.bowline.cli.CliException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns the source of an application into a chart archive, and finds the chart's images. Calls block on Helm. */
final class Chart {
    static final String OCI = "oci://";
    static final String CONFIG_TYPE = "application/vnd.cncf.helm.config.v1+json";
    static final String LAYER_TYPE = "application/vnd.cncf.helm.chart.content.v1.tar+gzip";

    /** Stands for a secret value, which only the site knows. */
    static final String SECRET_PLACEHOLDER = "placeholderForASecretValue012345";

    /** Helm does not evaluate the files that a template reads, so the manifests may contain braces. */
    private static final String TEMPLATE = """
            {{- range $path, $_ := .Files.Glob "manifests/*" }}
            ---
            {{ $.Files.Get $path }}
            {{- end }}
            """;

    private static final String CHART = "[^/]+(/charts/[^/]+)*"; // the directory of the chart or of a subchart

    private final PackOptions options;
    private final Workspace workspace;
    private final Program helm;

    /** The gzip-compressed chart. */
    final Path archive;
    /** The content of {@code Chart.yaml}. */
    final JsonNode metadata;

    /** @param clients returns the client for a repository such as {@code example.com/charts/app} */
    Chart(
            PackOptions options,
            Map<String, String> environment,
            Workspace workspace,
            Function<String, RegistryClient> clients)
            throws IOException {
        this.options = options;
        this.workspace = workspace;
        helm = new Program(
                options.helm, "Install Helm from https://helm.sh, or use --helm FILE", environment, Program.TIMEOUT);
        String source = options.sources.get(0);
        boolean directory = Files.exists(Path.of(source, "Chart.yaml"));
        boolean packaged = source.matches(".*\\.(tgz|tar\\.gz)");
        if (!directory && !packaged && !source.startsWith(OCI)) {
            archive = wrapManifests();
        } else if (options.sources.size() > 1 || options.name != null || (packaged && options.version != null)) {
            throw options.line.usageError(
                    "a chart must be the only source, and has its own name. A chart archive also has its own version");
        } else if (source.startsWith(OCI)) {
            archive = pull(source, clients);
        } else {
            archive = directory ? packageDirectory(source) : options.line.input(source);
        }
        metadata = documents(
                        helm("read", "Check the chart with helm lint", List.of("show", "chart", archive.toString())),
                        source)
                .get(0);
        try {
            ApplicationManifest.checkNameAndVersion(name(), version());
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(
                    "The chart has an " + e.getMessage(), "Use letters and digits, and a version such as 1.0.0");
        }
    }

    /** Returns the name in lower case. Helm allows capitals, but image names do not. */
    String name() {
        return metadata.path("name").asString("").toLowerCase(Locale.ROOT);
    }

    String version() {
        return metadata.path("version").asString("");
    }

    private Path pull(String source, Function<String, RegistryClient> clients) throws IOException {
        String reference = source.substring(OCI.length()) + (options.version == null ? "" : ":" + options.version);
        if (!reference.matches(".+/[^/:]+:[^/:]+")) {
            throw options.line.usageError("specify the chart's version once, as in oci://example.com/charts/app:1.0.0");
        }
        String[] parts = PackApplication.split(PackApplication.normalize(reference.replace('+', '_')));
        RegistryClient client = clients.apply(parts[0]);
        JsonNode layers = client.manifest(parts[1]).json().path("layers");
        for (int i = 0; i < layers.size(); i++) {
            if (layers.get(i).path("mediaType").asString("").equals(LAYER_TYPE)) {
                return client.layer(reference, layers, i);
            }
        }
        throw CliException.preconditionFailed(source + " is not a Helm chart", "To add an image, use --image");
    }

    private Path packageDirectory(String source) throws IOException {
        Path directory = workspace.newDirectory();
        List<String> arguments = new ArrayList<>(List.of("package", source, "--destination", directory.toString()));
        if (options.version != null) {
            arguments.add("--version=" + options.version);
        }
        helm("package", "Fix the chart. If dependencies are missing, run: helm dependency build " + source, arguments);
        return write(read(list(directory).get(0), ".*"));
    }

    private Path wrapManifests() throws IOException {
        List<Path> manifests = new ArrayList<>();
        for (String source : options.sources) {
            Path path = Path.of(source);
            List<Path> files = Files.isDirectory(path) ? list(path) : List.of(options.line.input(source));
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (name.matches("kustomization\\.ya?ml|Kustomization")) {
                    throw CliException.usage(
                            source + " is a Kustomize configuration",
                            "Run \"kubectl kustomize " + file.toAbsolutePath().getParent()
                                    + " > app.yaml\", and pack app.yaml");
                } else if (file.equals(path) || (Files.isRegularFile(file) && name.matches(".*\\.(ya?ml|json)"))) {
                    manifests.add(file);
                }
            }
        }
        if (manifests.isEmpty()) {
            throw CliException.notFound(
                    "No Chart.yaml and no manifests in " + String.join(", ", options.sources), "Check the path");
        }
        String name = options.line.required(options.name, "--name NAME, which manifests need,");
        String version = options.line.required(options.version, "--version VERSION, which manifests need,");
        Map<String, byte[]> files = new TreeMap<>();
        for (Path file : manifests) {
            byte[] text = Files.readAllBytes(file);
            if (!documents(new String(text, UTF_8), file.toString()).stream().allMatch(object -> object.has("kind"))) {
                throw CliException.preconditionFailed(
                        file + " contains a document that is not a Kubernetes object", "Pack only the manifests");
            }
            files.put("%s/manifests/%04d.yaml".formatted(name, files.size() + 1), text);
        }
        files.put(
                name + "/Chart.yaml",
                "apiVersion: v2\nname: \"%s\"\nversion: \"%s\"\n"
                        .formatted(name, version)
                        .getBytes(UTF_8));
        files.put(name + "/templates/manifests.yaml", TEMPLATE.getBytes(UTF_8));
        return write(files);
    }

    /**
     * What a chart needs.
     *
     * @param images those in the rendered manifests, including hooks, and in the {@code helm.sh/images} annotations
     */
    record Needs(List<String> images, OptionalImages optional, SiteRequirements site) {}

    Needs inspect() throws IOException {
        Needs needs = new Needs(new ArrayList<>(), new OptionalImages(), new SiteRequirements());
        Map<String, byte[]> files = read(archive, CHART + "/(Chart\\.yaml|values\\.yaml)|[^/]+/values\\.schema\\.json");
        ObjectNode secrets = StrictJson.MAPPER.createObjectNode();
        for (var file : files.entrySet()) {
            String path = file.getKey();
            if (path.endsWith("/values.schema.json")) {
                addPlaceholders(schema(file.getValue()), secrets);
            } else if (path.endsWith("/Chart.yaml")) {
                byte[] values = files.getOrDefault(path.replaceFirst("Chart\\.yaml$", "values.yaml"), new byte[0]);
                for (JsonNode chart : documents(new String(file.getValue(), UTF_8), path)) {
                    needs.images().addAll(annotatedImages(chart, "helm.sh/images", path));
                    addOptional(needs.optional(), chart, new String(values, UTF_8));
                }
            }
        }
        // The site supplies the values, so the defaults need not satisfy the schema.
        Path placeholders = Files.writeString(workspace.newFile(), secrets.toString());
        render(
                List.of("--skip-schema-validation", "--values=" + placeholders),
                "Fix the chart, or supply the values that it needs with --set or -f",
                needs);
        return needs;
    }

    /**
     * Renders the chart as a site would: the values must be complete and valid. Only the rendered images are listed.
     */
    Needs check() throws IOException {
        Needs needs = new Needs(new ArrayList<>(), new OptionalImages(), new SiteRequirements());
        render(List.of(), "Fix the values. If a variable is at fault, give it an example", needs);
        return needs;
    }

    private static List<String> annotatedImages(JsonNode chart, String annotation, String file) throws CliException {
        return documents(chart.path("annotations").path(annotation).asString(""), annotation + " in " + file).stream()
                .flatMap(list -> list.findValues("image").stream())
                .map(image -> image.asString(""))
                .toList();
    }

    /** Helm has accepted the chart, so a text that cannot be read here must not prevent packing it. */
    private static void addOptional(OptionalImages optional, JsonNode chart, String values) {
        String name = chart.path("name").asString("");
        try {
            documents(values, "values.yaml").forEach(document -> optional.addValues(chart, document));
            for (String annotation : List.of("images", "artifacthub.io/images")) {
                for (String image : annotatedImages(chart, annotation, "Chart.yaml")) {
                    optional.add(image, name + ": the annotation " + annotation);
                }
            }
        } catch (CliException e) {
            optional.skip(name + ": " + e.getMessage());
        }
    }

    private void render(List<String> flags, String fix, Needs needs) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("template", archive.toString(), "--include-crds"));
        arguments.addAll(flags);
        arguments.addAll(options.values);
        String rendered = helm("render", fix, arguments);
        try (MemoryBudget budget = MemoryBudget.open("The rendered chart")) {
            ChartObject.forEachExceptTests(new StringReader(rendered), "", budget, object -> {
                needs.images().addAll(Manifests.images(object.tree()));
                needs.site().add(object.tree());
            });
        } catch (YamlException | IOException e) {
            throw CliException.preconditionFailed("The rendered chart is invalid: " + e.getMessage(), "Fix the chart");
        }
    }

    private static JsonNode schema(byte[] json) throws CliException {
        try {
            return Json.MAPPER.readTree(json);
        } catch (JacksonException e) {
            throw CliException.preconditionFailed("values.schema.json is invalid: " + e.getMessage(), "Fix the chart");
        }
    }

    /** Sets the secret values, which templates often require, and which only the site knows. */
    static void addPlaceholders(JsonNode schema, ObjectNode values) {
        schema.path("properties").properties().forEach(property -> {
            JsonNode field = property.getValue();
            ObjectNode nested = values.objectNode();
            addPlaceholders(field, nested);
            if (!nested.isEmpty()) {
                values.set(property.getKey(), nested);
            } else if ((!field.has("type") || SchemaSecrets.isString(field))
                    && (field.path("x-generate").asBoolean(false)
                            || field.path("writeOnly").asBoolean(false)
                            || field.path("format").asString("").equals("password"))) {
                values.put(property.getKey(), SECRET_PLACEHOLDER);
            }
        });
    }

    private String helm(String action, String fix, List<String> arguments) throws IOException {
        Program.Result result = helm.run(arguments, "");
        if (!result.succeeded()) {
            String reason = result.errors().replaceFirst("\\s*Use --debug flag.*", "");
            throw CliException.preconditionFailed("Helm cannot " + action + " the chart:\n" + reason, fix);
        }
        return result.output();
    }

    private static List<JsonNode> documents(String yaml, String source) throws CliException {
        List<JsonNode> documents = new ArrayList<>();
        try (MemoryBudget budget = MemoryBudget.open("The file")) {
            Manifests.forEachDocument(new StringReader(yaml), budget, documents::add);
        } catch (YamlException | IOException e) {
            throw CliException.preconditionFailed(source + ": " + e.getMessage(), "Fix the file");
        }
        return documents;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Reads the matching files of an archive that Helm has accepted, which limits it to 100 MiB. */
    private static Map<String, byte[]> read(Path archive, String regex) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (InputStream file = Files.newInputStream(archive);
                InputStream in = new BoundedGzipInputStream(file)) {
            TarReader tar = new TarReader(
                    in, problem -> CliException.preconditionFailed("The chart " + problem, "Package the chart again"));
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                if (next.get().type() == TarReader.Type.FILE
                        && next.get().path().matches(regex)) {
                    files.put(next.get().path(), tar.content().readAllBytes());
                }
            }
        }
        return files;
    }

    /** Writes an archive without the timestamps that {@code helm package} includes. */
    private Path write(Map<String, byte[]> files) throws IOException {
        Path file = workspace.newFile();
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            TarWriter tar = new TarWriter(out);
            // As in Helm's own archives, Chart.yaml comes first. An agent searches only the start of a chart for it.
            for (String path : files.keySet().stream()
                    .sorted(Comparator.comparing(one -> !one.matches("[^/]+/Chart\\.yaml")))
                    .toList()) {
                tar.addFile(path, Objects.requireNonNull(files.get(path)));
            }
            tar.finish();
        }
        return file;
    }
}
