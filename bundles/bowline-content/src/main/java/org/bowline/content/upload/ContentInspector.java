package org.bowline.content.upload;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.base.archive.TarReader;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.image.HelmCharts;
import org.bowline.content.image.ImageArchive;
import org.bowline.content.image.ImageDetector;
import org.bowline.content.image.KubernetesBundleVerifier;
import org.bowline.content.image.LimitedInput;
import org.bowline.content.image.OuterCompression;
import org.bowline.content.image.PackageUpdate;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the container images and Helm charts in an uploaded tar archive.
 *
 * <p>Thread-safe. Tar archives are inspected one at a time, because each may need 50 MiB of heap and a Zstandard window
 * of 128 MiB outside the heap.
 */
final class ContentInspector {
    private static final Logger LOG = LoggerFactory.getLogger(ContentInspector.class);
    private static final long MAX_SEARCH = 2L << 30; // decompressed bytes to search for images; takes a few seconds
    private static final long MIN_DECOMPRESSED = 32L << 20; // bytes allowed regardless of the compression ratio
    private static final int MAX_PLAIN_SEARCH = 200; // members; skipping one in an uncompressed archive takes a seek

    // Where these files are in an archive that was packed in the wrong way.
    private static final Pattern PROVIDER_YAML = Pattern.compile("(\\./)?provider\\.yaml");
    private static final Pattern CHART_YAML = Pattern.compile("(\\./)?([^/]++/)?Chart\\.yaml");

    private final DiskContentStore store;
    private final Images images;

    ContentInspector(DiskContentStore store, Images images) {
        this.store = store;
        this.images = images;
    }

    /**
     * The result of inspecting a file.
     *
     * @param note why an apparent image archive, chart or provider is being treated as an ordinary file, or why a chart
     *     is not served; usually empty
     * @param decompressed the decompressed archive or completed package that replaces the uploaded file in the catalog,
     *     with this name and size
     */
    record Identified(
            String name,
            long size,
            Kind kind,
            List<Image> images,
            String note,
            Optional<FolderUpload.File> decompressed) {

        static Identified withoutImages(String name, long size, Kind kind, String note) {
            return new Identified(name, size, kind, List.of(), note, Optional.empty());
        }
    }

    /**
     * Inspects a tar archive, which may be compressed. Blocks on disk I/O.
     *
     * @param digest the digest of the file, which is quarantined if it crashes the agent
     * @param target receives the decompressed archive if the file is a compressed image archive, and the complete
     *     package if it is a {@link PackageUpdate}
     * @throws RefusedException {@code IMAGE_INVALID}, {@code KUBERNETES_BUNDLE_INVALID}, {@code STORE_FULL}, or a
     *     refusal from {@link DiskContentStore#parse} or {@link PackageUpdate}
     */
    synchronized Identified inspect(
            Digest digest, String name, long size, ImageArchive.Source bytes, FolderUpload target) throws IOException {
        return store.parse(
                digest, () -> inspectTar(name, size, at -> new LimitedInput(bytes.open(at), size - at), target));
    }

    /**
     * Inspects a tar archive. An invalid image layout at the top level or one directory down is rejected. A more deeply
     * nested layout is probably test data in a source archive, so the archive is accepted as an ordinary file.
     */
    private Identified inspectTar(String name, long size, ImageArchive.Source bytes, FolderUpload target)
            throws IOException {
        byte[] head;
        try (InputStream in = bytes.open(0)) {
            head = in.readNBytes(FileTypeDetector.LENGTH);
        }
        if (FileTypeDetector.kind(head) == Kind.CHART) {
            return chart(name, size, bytes);
        }
        if (FileTypeDetector.isKubernetesBundle(head)) {
            return index(name, head, size, bytes, target);
        }
        Optional<FolderUpload.File> completed = completeUpdate(name, bytes, target);
        if (completed.isPresent()) {
            FolderUpload.File file = completed.get();
            return verify(file.name(), head, file.manifest().size(), at -> target.open(file, at), completed);
        }
        Optional<String> layout = findLayout(name, head, size, bytes);
        if (layout.isEmpty()) {
            return withoutLayout(name, head, size, bytes);
        }
        String reason =
                name + " looks like an image archive, but has no index.json or manifest.json that lists an image";
        try {
            Identified found = index(name, head, size, bytes, target);
            if (!found.images().isEmpty()) {
                return found;
            }
            if (!found.note().isEmpty()) {
                return Identified.withoutImages(name, size, Kind.FILE, found.note());
            }
        } catch (RefusedException e) {
            boolean deep = layout.get().indexOf('/') != layout.get().lastIndexOf('/');
            if (e.refusal() != Refusal.IMAGE_INVALID || !deep) {
                throw e;
            }
            reason = e.detail();
        }
        return Identified.withoutImages(
                name, size, Kind.FILE, "This file is not served by the image registry: " + reason + ".");
    }

    /** Stores the complete package if the file is an update of one. */
    private Optional<FolderUpload.File> completeUpdate(String name, ImageArchive.Source bytes, FolderUpload target)
            throws IOException {
        try (MemoryBudget budget = MemoryBudget.open(name);
                InputStream in = new BufferedInputStream(bytes.open(0))) {
            Optional<PackageUpdate> update = PackageUpdate.read(name, in, images, budget);
            if (update.isEmpty()) {
                return Optional.empty();
            }
            String completeName = update.get().completeName();
            try (InputStream complete = update.get().complete()) {
                return Optional.of(
                        target.addDecompressed(ContentSlice.isName(completeName) ? completeName : name, complete));
            }
        }
    }

    /** Identifies an archive without images. A chart that tar has packed has its files in any order. */
    private static Identified withoutLayout(String name, byte[] head, long size, ImageArchive.Source bytes)
            throws IOException {
        if (OuterCompression.isCompressed(head) && hasMember(name, head, bytes, HelmCharts::isChartYaml)) {
            return chart(name, size, bytes);
        }
        String note = "";
        if (hasMember(
                name,
                head,
                bytes,
                member -> PROVIDER_YAML.matcher(member.path()).matches())) {
            note = "This archive is not a provider. To create one, run: tar -cf NAME provider.yaml FILES"
                    + " (uncompressed, and without a ./ prefix).";
        } else if (hasMember(
                name, head, bytes, member -> CHART_YAML.matcher(member.path()).matches())) {
            note = "This archive has a Chart.yaml, but Helm cannot install it. To create a chart, run"
                    + " \"helm package DIR\" or \"tar -czf NAME.tgz -C DIR .\".";
        }
        return Identified.withoutImages(name, size, Kind.FILE, note);
    }

    /** Searches the start of an archive, which may be compressed. */
    private static boolean hasMember(
            String name, byte[] head, ImageArchive.Source bytes, Predicate<TarReader.Entry> wanted) throws IOException {
        boolean compressed = OuterCompression.isCompressed(head);
        try (InputStream in = bytes.open(0);
                InputStream plain = compressed ? OuterCompression.open(name, head, in, HelmCharts.MAX_SEARCH) : in) {
            TarReader tar = new TarReader(plain, problem -> new RefusedException(Refusal.ARCHIVE_INVALID, problem));
            for (int count = 0; count < (compressed ? Integer.MAX_VALUE : MAX_PLAIN_SEARCH); count++) {
                Optional<TarReader.Entry> member = tar.nextEntry();
                if (member.isEmpty() || wanted.test(member.get())) {
                    return member.isPresent();
                }
            }
        } catch (RefusedException e) {
            LOG.debug("Stopped searching {}: {}", name, e.detail());
        }
        return false;
    }

    /**
     * Searches for an image layout. The first bytes are searched separately, because they can be decompressed even if
     * the compression window is too large.
     */
    private static Optional<String> findLayout(String name, byte[] head, long size, ImageArchive.Source bytes)
            throws IOException {
        try (InputStream in = bytes.open(0)) {
            if (!OuterCompression.isCompressed(head)) {
                return findLayout(name, in);
            }
            Optional<String> early =
                    findLayout(name, new ByteArrayInputStream(OuterCompression.peek(head, FileTypeDetector.PEEKED)));
            if (early.isPresent()) {
                return early;
            }
            long limit = Math.min(MAX_SEARCH, maxDecompressed(size));
            try (InputStream plain = OuterCompression.open(name, head, in, limit)) {
                return findLayout(name, plain);
            }
        }
    }

    /**
     * Treats the archive as an ordinary file if it proves corrupt or exceeds the search limit before an image is found.
     */
    private static Optional<String> findLayout(String name, InputStream tar) throws IOException {
        try {
            return ImageDetector.findLayout(
                    new TarReader(tar, problem -> new RefusedException(Refusal.ARCHIVE_INVALID, name + " " + problem)));
        } catch (RefusedException e) {
            LOG.debug("Stopped searching for images: {}", e.detail());
            return Optional.empty();
        }
    }

    private static long maxDecompressed(long size) {
        return MIN_DECOMPRESSED + OuterCompression.MAX_RATIO * size;
    }

    /**
     * Verifies and lists the images. Stores a decompressed copy of a compressed archive, because layers cannot be
     * served from the middle of a compressed file.
     */
    private static Identified index(String name, byte[] head, long size, ImageArchive.Source bytes, FolderUpload target)
            throws IOException {
        if (!OuterCompression.isCompressed(head)) {
            return verify(name, head, size, bytes, Optional.empty());
        }
        String plainName = OuterCompression.plainName(name);
        FolderUpload.File file;
        try (InputStream in = bytes.open(0);
                InputStream plain = OuterCompression.open(name, head, in, maxDecompressed(size))) {
            file = target.addDecompressed(ContentSlice.isName(plainName) ? plainName : name, plain);
        }
        return verify(file.name(), head, file.manifest().size(), at -> target.open(file, at), Optional.of(file));
    }

    private static Identified verify(
            String name, byte[] head, long size, ImageArchive.Source bytes, Optional<FolderUpload.File> decompressed)
            throws IOException {
        if (FileTypeDetector.isKubernetesBundle(head)) {
            List<Image> images = KubernetesBundleVerifier.verify(name, size, bytes);
            return new Identified(name, size, Kind.KUBERNETES, images, "", decompressed);
        }
        List<String> skipped = new ArrayList<>();
        List<Image> images = ImageArchive.verify(name, size, bytes, skipped::add);
        boolean runnable = images.stream().anyMatch(image -> !image.platforms().isEmpty());
        return new Identified(name, size, runnable ? Kind.IMAGE : Kind.ARTIFACT, images, note(skipped), decompressed);
    }

    private static Identified chart(String name, long size, ImageArchive.Source bytes) throws IOException {
        List<String> skipped = new ArrayList<>();
        List<Image> images = ImageArchive.verify(name, size, bytes, skipped::add);
        return new Identified(name, size, Kind.CHART, images, note(skipped), Optional.empty());
    }

    private static String note(List<String> skipped) {
        return skipped.isEmpty()
                ? ""
                : "The registry does not serve %s: %s."
                        .formatted(skipped.size() == 1 ? "a chart" : skipped.size() + " charts", skipped.get(0));
    }
}
