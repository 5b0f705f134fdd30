package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.content.Digest;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageHeader.Blob;
import org.bowline.base.application.PackageHeader.Form;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.cli.CliException;

/** The files of a site package. It leaves out what the sites have. Not thread-safe. */
final class SiteParts {
    private final Workspace workspace;
    private final Inventory sites;
    private final PrintStream log;
    private final Map<Digest, Part> parts = new TreeMap<>();

    /** @param member the file in the package: the complete one, or an update of it */
    private record Part(String name, Blob blob, Path member) {}

    SiteParts(Workspace workspace, Inventory sites, PrintStream log) {
        this.workspace = workspace;
        this.sites = sites;
        this.log = log;
    }

    /** Adds a release or a Kubernetes bundle, and returns its digest. */
    Digest add(Path file) throws IOException {
        Blob blob = describe(file);
        Form form = sites.hasItem(blob.digest()) ? Form.OMITTED : Form.INCLUDED;
        parts.putIfAbsent(blob.digest(), new Part(String.valueOf(file.getFileName()), blob.as(form), file));
        return blob.digest();
    }

    /** Adds an application package, or only an update of it, and returns the digest of the complete package. */
    Digest addApplication(PackageFile file, ApplicationManifest application) throws IOException {
        Blob blob = describe(file.path());
        String name = application.name() + "-" + application.version() + ".tar";
        if (sites.hasItem(blob.digest())) {
            parts.putIfAbsent(blob.digest(), new Part(name, blob.as(Form.OMITTED), file.path()));
        } else if (!parts.containsKey(blob.digest())) {
            Optional<Path> update = sites.hasBlobs() ? file.toUpdate(sites, workspace, log) : Optional.empty();
            Form form = update.isPresent() ? Form.PATCH : Form.INCLUDED;
            parts.put(blob.digest(), new Part(name, blob.as(form), update.orElse(file.path())));
        }
        return blob.digest();
    }

    private static Blob describe(Path file) throws IOException {
        Digest digest = new Digest(Digest.PREFIX + Sha256.hex(file));
        return new Blob(SiteManifest.PART_TYPE, digest, Files.size(file), Form.INCLUDED);
    }

    List<SiteManifest.Part> listed() {
        return parts.values().stream()
                .map(part -> new SiteManifest.Part(part.name(), part.blob().digest()))
                .toList();
    }

    PackageHeader.Contents contents() {
        return new PackageHeader.Contents(
                parts.values().stream().map(Part::blob).toList(), List.of());
    }

    void write(PackageHeader header, OutputStream out) throws IOException {
        out.write(header.toTar());
        for (Part part : parts.values()) {
            if (part.blob().form() != Form.OMITTED) {
                long size = Files.size(part.member());
                out.write(PackageHeader.tarHeader(part.blob().path(), size));
                try (InputStream in = Files.newInputStream(part.member())) {
                    String hash = Sha256.copy(in, size, out);
                    if (part.blob().form() == Form.INCLUDED
                            && !hash.equals(part.blob().digest().hex())) {
                        throw CliException.preconditionFailed(
                                part.member() + " changed while it was being packed", "Try again");
                    }
                }
                out.write(new byte[TarHeader.padding(size)]);
            }
        }
        new TarWriter(out).finish();
    }
}
