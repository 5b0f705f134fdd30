package org.bowline.cli.pack;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bowline.api.MemoryBudget;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.LayerPatch;
import org.bowline.base.application.PackageException;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.application.PackageReader;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.SplitPackage;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.json.Json;
import org.bowline.base.json.StrictJson;
import org.bowline.base.release.Envelope;
import org.bowline.cli.CliException;
import tools.jackson.databind.JsonNode;

/**
 * An application package or a site package on the local disk. All methods block on disk I/O.
 *
 * @param path the package, or any part of a split package
 */
public record PackageFile(Path path) {
    private static final Set<String> IMAGE_CONFIGS =
            Set.of("application/vnd.oci.image.config.v1+json", "application/vnd.docker.container.image.v1+json");

    /** Returns whether a file appears to be a package or a part of one. */
    public static boolean isPackage(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return isSplit(file) || beginsLikePackage(in);
        }
    }

    static boolean isSplit(Path file) {
        return SplitPackage.ofPart(file.toString()).isPresent();
    }

    /** Prints the package's contents, and returns its envelope. Verifies only the header. */
    public Envelope describe(PrintStream out) throws IOException {
        return read(reader -> {
                    if (reader.header().isSite()) {
                        describeSite(reader.header(), out);
                    } else {
                        describeApplication(reader, out);
                    }
                })
                .envelope();
    }

    private static void describeApplication(PackageReader reader, PrintStream out) throws IOException {
        ApplicationManifest application = reader.application();
        PackageHeader.Contents contents = reader.header().contents();
        out.println("Application " + application.name() + " " + application.version());
        out.println("Chart       " + application.chart());
        application.images().forEach(image -> out.println("Image       " + image.digest() + " " + image.reference()));
        out.printf(
                "Size        %d bytes at the site%n",
                contents.blobs().stream().mapToLong(Blob::size).sum());
        contents.bases().forEach(base -> out.println("Needs       " + base.name()));
        if (contents.blobs().stream().anyMatch(blob -> blob.form() != Form.INCLUDED)) {
            out.println("Update      omitted and patched layers can be verified only at the site");
        }
    }

    private static void describeSite(PackageHeader header, PrintStream out) throws IOException {
        SiteManifest site = SiteManifest.of(header.envelope());
        out.println("Site        " + site.title());
        site.recipients().forEach(recipient -> out.println("Made for    " + recipient.name()));
        for (Blob blob : header.contents().blobs()) {
            String form = switch (blob.form()) {
                case INCLUDED -> "";
                case PATCH -> ", as an update";
                case OMITTED -> ", which the site must have";
            };
            out.println("File        " + blob.digest() + " "
                    + site.part(blob.digest()).name() + form);
        }
    }

    /** Verifies the digests of the included blobs, and that the package lists every blob that its manifests need. */
    public void verify() throws IOException {
        read(reader -> {
            if (reader.header().isSite()) {
                forEachPart(reader, PackageFile::drain);
                return;
            }
            Set<String> listed = new HashSet<>();
            Map<String, byte[]> manifests = new HashMap<>();
            for (Blob blob : reader.header().contents().blobs()) {
                listed.add(blob.digest().value());
                try (InputStream content = open(reader, blob)) {
                    if (RegistryClient.MANIFESTS.contains(blob.mediaType())) {
                        manifests.put(blob.digest().value(), content.readNBytes(StrictJson.MAX_SIZE));
                    }
                    content.transferTo(OutputStream.nullOutputStream());
                }
            }
            reader.finish();
            requireComplete(reader.application().chart().value(), manifests, listed);
            for (ApplicationManifest.PackedImage image : reader.application().images()) {
                requireComplete(image.digest().value(), manifests, listed);
            }
        });
    }

    private static void requireComplete(String digest, Map<String, byte[]> manifests, Set<String> listed)
            throws IOException {
        JsonNode manifest = Json.checked(() -> StrictJson.MAPPER.readTree(manifests.getOrDefault(digest, new byte[0])));
        boolean complete = listed.contains(manifest.at("/config/digest").asString(""))
                && manifest.path("layers")
                        .valueStream()
                        .allMatch(layer -> listed.contains(layer.path("digest").asString("")));
        for (JsonNode entry : manifest.path("manifests")) {
            if (listed.contains(entry.path("digest").asString(""))) { // other platforms are absent
                requireComplete(entry.path("digest").asString(""), manifests, listed);
                complete = true;
            }
        }
        if (!complete) {
            throw new PackageException(PackageException.Problem.CORRUPT, "lacks a blob of " + digest);
        }
    }

    /** Verifies the package, and writes it to the target file with a signed envelope. */
    public void sign(UnaryOperator<Envelope> signer, Path target) throws IOException {
        if (SplitPackage.ofPart(target.toString()).isPresent()) {
            throw CliException.usage(
                    "A split package cannot be signed in place",
                    "Write one signed file with -o, or use bowline pack with both --key and --split");
        }
        verify();
        read(reader -> AtomicFiles.replace(target, out -> {
            PackageHeader header = reader.header();
            out.write(new PackageHeader(signer.apply(header.envelope()), header.contents()).toTar());
            for (Blob blob : header.contents().blobs()) {
                if (blob.form() != Form.OMITTED) {
                    out.write(PackageHeader.tarHeader(blob.path(), reader.next(blob)));
                    out.write(new byte[TarHeader.padding(reader.content().transferTo(out))]);
                }
            }
            new TarWriter(out).finish();
        }));
    }

    /**
     * What an application package contains.
     *
     * @param architectures those of its images
     */
    record Inspection(ApplicationManifest application, Set<String> architectures) {}

    /** Verifies a complete application package, and writes its chart archive to a new file. */
    Inspection inspect(Path chart) throws IOException {
        verify();
        Set<String> architectures = new HashSet<>();
        PackageHeader header = read(reader -> {
            String name = reader.application().name();
            for (Blob blob : reader.header().contents().blobs()) {
                if (blob.form() != Form.INCLUDED) {
                    throw CliException.preconditionFailed(
                            path + " is only an update of " + name, "Use the complete package");
                }
                reader.next(blob);
                if (blob.mediaType().equals(Chart.LAYER_TYPE)) {
                    Files.copy(reader.content(), chart, StandardCopyOption.REPLACE_EXISTING);
                } else if (IMAGE_CONFIGS.contains(blob.mediaType())) {
                    JsonNode config = Json.read(reader.content().readNBytes(StrictJson.MAX_SIZE), JsonNode.class);
                    architectures.add(config.path("architecture").asString(""));
                }
            }
        });
        return new Inspection(ApplicationManifest.of(header.envelope()), architectures);
    }

    /** Writes an update of this complete application package. Returns empty if the site has none of its data. */
    Optional<Path> toUpdate(Inventory site, Workspace workspace, PrintStream log) throws IOException {
        PackageDraft draft = new PackageDraft(workspace, site, log);
        PackageHeader complete = read(reader -> {
            for (Blob blob : reader.header().contents().blobs()) {
                reader.next(blob);
                draft.addBlob(blob, reader.content());
            }
        });
        if (draft.contents().bases().isEmpty()) {
            return Optional.empty();
        }
        Path update = workspace.newFile();
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(update))) {
            draft.write(new PackageHeader(complete.envelope(), draft.contents()), out);
        }
        return Optional.of(update);
    }

    /** Adds what a site has once it has received this package. */
    void addTo(Inventory site) throws IOException {
        read(reader -> {
            if (reader.header().isSite()) {
                reader.header().contents().blobs().forEach(part -> site.addItem(part.digest()));
                forEachPart(reader, nested -> addBlobs(nested, site));
            } else {
                addBlobs(reader, site);
            }
        });
    }

    private static void addBlobs(PackageReader reader, Inventory site) throws IOException {
        String name = reader.application().name() + " " + reader.application().version();
        for (Blob blob : reader.header().contents().blobs()) {
            try (InputStream content = open(reader, blob)) {
                site.add(name, blob.digest(), content);
                content.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static void drain(PackageReader reader) throws IOException {
        for (Blob blob : reader.header().contents().blobs()) {
            try (InputStream content = open(reader, blob)) {
                content.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    /** Verifies the included parts of a site package, and passes those that are application packages to the reading. */
    private static void forEachPart(PackageReader site, Reading application) throws IOException {
        for (Blob part : site.header().contents().blobs()) {
            if (part.form() == Form.OMITTED) {
                continue;
            }
            site.next(part);
            InputStream content = new BufferedInputStream(
                    part.form() == Form.INCLUDED ? PackageReader.verified(part, site.content()) : site.content());
            content.mark(PackageHeader.LAYOUT.length());
            boolean isApplication = beginsLikePackage(content);
            content.reset();
            if (isApplication) {
                try (MemoryBudget budget = MemoryBudget.open(part.path())) {
                    application.from(new PackageReader(content, budget));
                }
            }
            content.transferTo(OutputStream.nullOutputStream());
        }
        site.finish();
    }

    private static boolean beginsLikePackage(InputStream in) throws IOException {
        byte[] start = in.readNBytes(PackageHeader.LAYOUT.length());
        return new String(start, StandardCharsets.UTF_8).equals(PackageHeader.LAYOUT);
    }

    /** Returns the verified content of the next blob, or an empty stream if the package does not include it. */
    private static InputStream open(PackageReader reader, Blob blob) throws IOException {
        if (blob.form() != Form.OMITTED) {
            reader.next(blob);
        }
        if (blob.form() == Form.PATCH) { // checks the structure and gzip's checksum, with zeros as the site's layers
            try (InputStream patch = new LayerPatch(reader.content(), (layer, offset) -> new Zeros())) {
                patch.transferTo(OutputStream.nullOutputStream());
            }
        }
        return blob.form() == Form.INCLUDED
                ? PackageReader.verified(blob, reader.content())
                : InputStream.nullInputStream();
    }

    private static final class Zeros extends BulkInputStream {
        @Override
        public int read(byte[] buffer, int offset, int length) {
            return length;
        }
    }

    private interface Reading {
        void from(PackageReader reader) throws IOException;
    }

    private PackageHeader read(Reading reading) throws IOException {
        List<InputStream> parts = new ArrayList<>();
        try (MemoryBudget budget = MemoryBudget.open(path.toString())) {
            for (Path part : parts()) {
                parts.add(Files.newInputStream(part));
            }
            PackageReader reader = new PackageReader(
                    new BufferedInputStream(new SequenceInputStream(Collections.enumeration(parts)), 64 << 10), budget);
            reading.from(reader);
            return reader.header();
        } catch (PackageException e) {
            throw CliException.preconditionFailed(
                    path + " " + e.getMessage(), "Copy the file again, or rebuild it with bowline pack");
        } finally {
            for (InputStream part : parts) {
                part.close();
            }
        }
    }

    private List<Path> parts() throws CliException {
        Optional<SplitPackage> split = SplitPackage.ofPart(path.toString());
        if (split.isEmpty()) {
            return List.of(path);
        }
        List<Path> parts = split.get().parts().stream().map(Path::of).toList();
        for (Path part : parts) {
            if (!Files.isRegularFile(part)) {
                throw CliException.notFound("File not found: " + part, "Put all parts in the same directory");
            }
        }
        return parts;
    }
}
