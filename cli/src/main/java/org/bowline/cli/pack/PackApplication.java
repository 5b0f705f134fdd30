package org.bowline.cli.pack;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bowline.api.content.Image;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.ApplicationManifest.PackedImage;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.release.Envelope;
import org.bowline.cli.CliException;
import org.bowline.cli.pack.RegistryClient.Resolved;

/** {@code bowline pack SOURCE}: builds an application package. */
final class PackApplication {
    private static final int MAX_IMAGES = Image.MAX_PER_ARCHIVE - 2; // the chart and the envelope count as images

    private final PackOptions options;
    private final PrintStream log;
    private final Map<String, String> environment;
    private final Map<String, Registry> registries = new HashMap<>();

    PackApplication(PackOptions options, PrintStream log, Map<String, String> environment) {
        this.options = options;
        this.log = log;
        this.environment = environment;
    }

    void run(PrintStream out) throws IOException {
        Inventory site = Destinations.read(options.have).inventory();
        Path directory = Path.of(options.listImages ? System.getProperty("java.io.tmpdir") : "");
        try (Workspace workspace =
                new Workspace(options.output != null ? options.output : directory.resolve("package"))) {
            Chart chart = new Chart(options, environment, workspace, repository -> client(repository, workspace));
            Chart.Needs needs = chart.inspect();
            Set<String> references = references(needs);
            printList(
                    "With these values, the chart needs the following from the site:",
                    needs.site().unmet());
            if (options.listImages) {
                references.forEach(out::println);
                return;
            }
            String suffix = options.have.isEmpty() ? ".tar" : ".update.tar";
            Path target = options.output != null
                    ? options.output
                    : options.line.output(chart.name() + "-" + chart.version() + suffix);
            PackageDraft draft = new PackageDraft(workspace, site, log);
            List<PackedImage> images = new ArrayList<>();
            for (Resolved image : resolve(references, workspace)) {
                images.add(new PackedImage(image.name(), draft.addImage(image, options.uncompressed)));
            }
            Envelope envelope =
                    new ApplicationManifest(chart.name(), chart.version(), draft.addChart(chart), images).toEnvelope();
            PackageHeader header =
                    new PackageHeader(options.key == null ? envelope : options.key.sign(envelope), draft.contents());
            log.println("Writing " + target);
            report(header, workspace.publish(target, stream -> draft.write(header, stream), options.partSize), out);
        }
    }

    /** Returns the images to pack, and reports the optional ones that are left out. */
    private Set<String> references(Chart.Needs needs) throws CliException {
        List<String> found = new ArrayList<>(needs.images());
        found.addAll(options.images);
        Set<String> references = new TreeSet<>();
        for (String image : found) {
            references.add(normalize(image));
        }
        printList(
                "Warning: these files were not searched for optional images:",
                needs.optional().skipped());
        Map<String, String> optional = needs.optional().except(references);
        if (options.optionalImages) {
            for (String image : optional.keySet()) {
                references.add(normalize(image));
            }
        } else {
            printList(
                    "Other values may need these images. To pack them, add --optional-images or --image IMAGE:",
                    optional.entrySet().stream()
                            .map(image -> image.getKey() + " (" + image.getValue() + ")")
                            .toList());
        }
        return references;
    }

    private void printList(String heading, List<String> items) {
        if (!items.isEmpty()) {
            log.println(heading);
            items.forEach(item -> log.println("  " + item));
        }
    }

    /** Checks every image before any layer is downloaded, so that the user learns about all problems at once. */
    private List<Resolved> resolve(Set<String> references, Workspace workspace) throws IOException {
        if (references.size() > MAX_IMAGES) {
            throw CliException.preconditionFailed(
                    "The chart has " + references.size() + " images, but the limit is " + MAX_IMAGES,
                    "Split the application into several charts");
        }
        List<Resolved> images = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        int code = 0;
        for (String reference : references) {
            log.println("Resolving " + reference);
            String[] parts = split(reference);
            try {
                images.add(client(parts[0], workspace).resolve(parts[1], options.platforms));
            } catch (CliException e) {
                problems.add(
                        "  " + reference + "\n" + String.valueOf(e.getMessage()).indent(4));
                code = code == 0 ? e.code() : code;
            }
        }
        if (!problems.isEmpty()) {
            throw new CliException(
                    code,
                    "Cannot pull %d of %d images:\n%s"
                            .formatted(
                                    problems.size(),
                                    references.size(),
                                    String.join("", problems).stripTrailing()),
                    "No package was written");
        }
        return images;
    }

    private RegistryClient client(String repository, Workspace workspace) {
        String[] parts = repository.split("/", 2);
        return new RegistryClient(
                registries.computeIfAbsent(parts[0], name -> Registry.of(name, options, environment, log)),
                workspace,
                parts[1]);
    }

    static String normalize(String image) throws CliException {
        try {
            String reference = Manifests.normalize(image);
            PackedImage.checkReference(reference);
            return reference;
        } catch (IllegalArgumentException e) {
            throw CliException.preconditionFailed(
                    "\"" + image.replaceAll("[^ -~]", "?") + "\" is not a valid image reference",
                    "Fix the name. If it comes from the chart's values, supply them with --set or -f");
        }
    }

    /** Splits a normalised reference into the repository and the tag or digest. */
    static String[] split(String reference) {
        int at = reference.contains("@") ? reference.indexOf('@') : reference.lastIndexOf(':');
        return new String[] {reference.substring(0, at), reference.substring(at + 1)};
    }

    private static void report(PackageHeader header, List<Path> files, PrintStream out) throws IOException {
        ApplicationManifest application = ApplicationManifest.of(header.envelope());
        int images = application.images().size();
        out.printf(
                "Packed %s %s with %d %s:%n",
                application.name(), application.version(), images, images == 1 ? "image" : "images");
        listFiles(files, header, out);
        String whole = files.get(0).toString().replaceFirst("\\.part\\d+of\\d+$", "");
        out.println("Upload it in the Local UI, or with: "
                + (files.size() == 1
                        ? "bowline content:add " + files.get(0)
                        : files.stream().map(Path::toString).collect(Collectors.joining(" ", "cat ", ""))
                                + " | bowline content:add --name "
                                + Path.of(whole).getFileName()));
    }

    /** Prints the files of a package with their sizes, and its signer. */
    static void listFiles(List<Path> files, PackageHeader header, PrintStream out) throws IOException {
        for (Path file : files) {
            long size = Files.size(file);
            out.println("  " + file + " (" + (size < 10 << 20 ? (size >> 10) + " KiB)" : (size >> 20) + " MiB)"));
        }
        if (!header.contents().bases().isEmpty()) {
            out.println("This update needs "
                    + header.contents().bases().stream()
                            .map(PackageHeader.Base::name)
                            .collect(Collectors.joining(", "))
                    + " at the site.");
        }
        List<String> keys = header.envelope().keys();
        out.println(keys.isEmpty() ? "The package is not signed." : "The package is signed by " + keys.get(0) + ".");
    }
}
