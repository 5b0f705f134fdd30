package org.bowline.content.upload;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.base.application.PackageException;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageReader;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.image.PackageUpdate;
import org.bowline.content.upload.ContentInspector.Identified;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a site package into one content item for each of its parts, and one for its header. Signatures are not checked.
 * Blocks on disk I/O.
 *
 * @param name the name of the uploaded file, for error messages
 * @param target receives the files
 */
record SitePackageUpload(String name, FolderUpload target, Predicate<Digest> isInCatalog, Identifier identifier) {
    static final RefusalType PART_MISSING = RefusalType.of(
            "site-package-incomplete",
            400,
            "The site package needs files that this site does not have",
            "Pack it again with this site's current receipt, or without --have.");

    private static final Logger LOG = LoggerFactory.getLogger(SitePackageUpload.class);

    /** Validates and inspects a stored file like any other upload. */
    interface Identifier {
        Identified identify(FolderUpload.File file) throws IOException;
    }

    /**
     * Stores the files.
     *
     * @param file positioned at its first byte; the caller closes it
     * @return the files with the header last; empty if this is not a site package, or if its header is damaged
     * @throws RefusedException {@link #PART_MISSING}, or like the upload of a package or of one of the parts
     */
    Map<FolderUpload.File, Identified> unpack(InputStream file) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open(name)) {
            Optional<PackageReader> reader = readHeader(new BufferedInputStream(file), budget);
            return reader.isPresent() ? unpack(reader.get()) : Map.of();
        } catch (PackageException e) {
            throw PackageUpdate.refusal(name, e);
        }
    }

    private Optional<PackageReader> readHeader(InputStream file, MemoryBudget budget) throws IOException {
        try {
            return Optional.of(new PackageReader(file, budget))
                    .filter(reader -> reader.header().isSite());
        } catch (PackageException e) {
            LOG.trace("{} is not a site package: it {}", name, e.getMessage());
            return Optional.empty();
        }
    }

    private Map<FolderUpload.File, Identified> unpack(PackageReader reader) throws IOException {
        PackageHeader header = reader.header();
        SiteManifest site = SiteManifest.of(header.envelope());
        requireOmittedParts(header, site);
        Map<FolderUpload.File, Identified> files = new LinkedHashMap<>();
        for (PackageHeader.Blob blob : header.contents().blobs()) {
            if (blob.form() == PackageHeader.Form.OMITTED) {
                continue;
            }
            reader.next(blob);
            // The base of an update may have been removed since the package was first uploaded.
            if (blob.form() == PackageHeader.Form.INCLUDED || !isInCatalog.test(blob.digest())) {
                addPart(site, blob, reader.content(), files);
            }
        }
        reader.finish();

        byte[] start = header.withoutBlobs().toTar();
        byte[] withEndMarker = Arrays.copyOf(start, start.length + 2 * TarHeader.BLOCK);
        FolderUpload.File own = target.addPart(site.fileName(), new ByteArrayInputStream(withEndMarker));
        files.put(own, identifier.identify(own));
        return files;
    }

    private void requireOmittedParts(PackageHeader header, SiteManifest site) throws RefusedException {
        List<String> missing = header.contents().blobs().stream()
                .filter(blob -> blob.form() == PackageHeader.Form.OMITTED && !isInCatalog.test(blob.digest()))
                .map(blob -> site.part(blob.digest()).name())
                .toList();
        if (!missing.isEmpty()) {
            throw incomplete(site, "leaves out " + String.join(", ", missing));
        }
    }

    private void addPart(
            SiteManifest site, PackageHeader.Blob blob, InputStream content, Map<FolderUpload.File, Identified> files)
            throws IOException {
        String part = site.part(blob.digest()).name();
        if (!ContentSlice.isName(part)) {
            throw new RefusedException(Refusal.CONTENT_NAME_INVALID, name + " contains a file named " + part);
        }
        FolderUpload.File stored = target.addPart(part, content);
        if (blob.form() == PackageHeader.Form.INCLUDED) {
            requireDigest(stored, blob); // first, because it explains damage better than the inspection
        }
        Identified identified;
        try {
            identified = identifier.identify(stored);
        } catch (RefusedException e) {
            throw e.reason().is(PackageUpdate.BASE_MISSING) ? incomplete(site, "has only an update of " + part) : e;
        }
        FolderUpload.File complete = identified.decompressed().orElse(stored);
        requireDigest(complete, blob);
        files.put(complete, identified);
    }

    private static void requireDigest(FolderUpload.File file, PackageHeader.Blob blob) throws PackageException {
        if (!file.manifest().content().equals(blob.digest())) {
            throw new PackageException(
                    PackageException.Problem.CORRUPT,
                    "has a copy of " + file.name() + " that does not match its digest");
        }
    }

    private RefusedException incomplete(SiteManifest site, String problem) {
        List<String> sites =
                site.recipients().stream().map(SiteManifest.Recipient::name).toList();
        String origin = sites.isEmpty() ? "" : " was made for the receipt of " + String.join(", ", sites) + ", and";
        return new RefusedException(PART_MISSING, name + origin + " " + problem);
    }
}
