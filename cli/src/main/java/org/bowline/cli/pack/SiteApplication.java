package org.bowline.cli.pack;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.applications.chart.ChartFiles;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Requirement;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.site.file.SiteDefinition.Application;
import org.bowline.site.file.SiteFileException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Builds and checks one application of a site file. Calls block on Helm, and on registries if it has no package yet.
 *
 * @param pointer where the application is in the file
 * @param application with an example for each variable
 * @param claims the application that has each port and route; this one's are added
 * @param kubernetes the bundle of the site file, if it has one
 */
record SiteApplication(
        SiteDocument file,
        String pointer,
        Application application,
        Map<Requirement, Application> claims,
        Optional<KubernetesManifest> kubernetes,
        PackOptions options,
        Map<String, String> environment,
        Workspace workspace,
        PrintStream log) {
    private static final int MAX_VALUES = 64 << 10; // bytes; the limit of any request to an agent

    /** Adds the application's package, and returns its digest. */
    Digest addTo(SiteParts parts) throws IOException {
        JsonNode entry = file.json().at(pointer);
        if (entry.has("package") == entry.has("chart") || (entry.has("package") && entry.has("images"))) {
            throw new SiteFileException(pointer, "expected either a package, or a chart with any further images");
        }
        if (application.values().toString().length() > MAX_VALUES) {
            throw new SiteFileException(pointer + "/values", "the values are larger than 64 KiB");
        }
        try {
            Values.checkDepth(application.values());
        } catch (RefusedException e) {
            throw new SiteFileException(pointer + "/values", e.detail());
        }
        log.println("Checking " + application);
        PackageFile source =
                entry.has("package") ? existing(entry.path("package").asString("")) : build(entry);
        Path chart = workspace.newDirectory().resolve("chart.tgz");
        PackageFile.Inspection contents = source.inspect(chart);
        String architecture = kubernetes.map(KubernetesManifest::architecture).orElse("");
        if (!architecture.isEmpty()
                && !contents.architectures().isEmpty()
                && !contents.architectures().contains(architecture)) {
            throw new SiteFileException(
                    pointer, "the package has no images for " + architecture + ", unlike the bundle");
        }
        render(chart, checkSecrets(entry, chart), contents.application());
        return parts.addApplication(source, contents.application());
    }

    private PackageFile existing(String path) throws IOException {
        Path source = options.line.input(file.resolve(path).toString());
        if (!PackageFile.isPackage(source) || PackageFile.isSplit(source)) {
            throw new SiteFileException(
                    pointer + "/package",
                    source + " is not an application package in one piece. For a chart, use the key chart");
        }
        return new PackageFile(source);
    }

    private PackageFile build(JsonNode entry) throws IOException {
        String chart = entry.path("chart").asString("");
        String source =
                chart.startsWith(Chart.OCI) ? chart : file.resolve(chart).toString();
        if (!chart.startsWith(Chart.OCI)
                && !source.matches(".*\\.(tgz|tar\\.gz)")
                && !Files.exists(Path.of(source, "Chart.yaml"))) {
            throw new SiteFileException(
                    pointer + "/chart", source + " is neither a chart archive nor has a Chart.yaml");
        }
        ObjectNode values = application.values().deepCopy().asObject();
        for (String generated : application.generate()) {
            Values.put(values, generated, StringNode.valueOf(Chart.SECRET_PLACEHOLDER));
        }
        PackOptions derived = forChart(source, values);
        entry.path("images").forEach(image -> derived.images.add(image.asString("")));
        kubernetes.ifPresent(bundle -> {
            derived.platforms.clear();
            derived.platforms.add("linux/" + bundle.architecture());
        });
        Path output = workspace.newFile();
        derived.output = output;
        new PackApplication(derived, log, environment).run(new PrintStream(OutputStream.nullOutputStream()));
        return new PackageFile(output);
    }

    private PackOptions forChart(String source, JsonNode values) throws IOException {
        PackOptions derived = options.forChart(source);
        derived.values.add("--values=" + Files.writeString(workspace.newFile(), values.toString()));
        derived.values.add("--name-template=" + application.name());
        derived.values.add("--namespace=" + application.namespace());
        kubernetes.ifPresent(bundle -> derived.values.add("--kube-version=" + bundle.version()));
        return derived;
    }

    /** Uses the site's own rule for what is secret, and returns the values that the site would pass to Helm. */
    private JsonNode checkSecrets(JsonNode entry, Path chart) throws IOException {
        SchemaSecrets schema;
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            schema = SchemaSecrets.of(
                    ChartFiles.read(Files.readAllBytes(chart), budget).schema(), budget);
        }
        SiteSecrets.problems(pointer, entry, application, schema.all()).forEach(file::report);
        Values values = new Values(application.values().deepCopy().asObject(), schema.all());
        return values.generating(Stream.concat(schema.generated().stream(), application.generate().stream())
                        .filter(generated -> !values.has(generated))
                        .toList())
                .unmasked();
    }

    private void render(Path chart, JsonNode values, ApplicationManifest packed) throws IOException {
        Function<String, RegistryClient> noRegistry = repository -> {
            throw new IllegalStateException("a chart archive needs no registry");
        };
        Chart.Needs needs = new Chart(forChart(chart.toString(), values), environment, workspace, noRegistry).check();
        List<String> available = packed.images().stream()
                .map(ApplicationManifest.PackedImage::reference)
                .toList();
        for (String image : new TreeSet<>(needs.images())) {
            if (!available.contains(PackApplication.normalize(image))) {
                file.report(new SiteFileException(
                        pointer,
                        "with these values, the chart needs the image " + image + ", which its package lacks"));
            }
        }
        needs.site().unmet().forEach(need -> log.println("  It needs " + need));
        for (Requirement claim : needs.site().exclusive()) {
            if (claim.type() == Requirement.Type.INGRESS_ROUTE
                    && kubernetes
                            .filter(bundle -> bundle.ingressImage().isEmpty())
                            .isPresent()) {
                log.println("Warning: The bundle has no Traefik to serve " + claim.describe() + ".");
            }
            Application other = claims.putIfAbsent(claim, application);
            if (other != null) {
                log.println("Warning: %s and %s both need %s.".formatted(other, application, claim.describe()));
            }
        }
    }
}
