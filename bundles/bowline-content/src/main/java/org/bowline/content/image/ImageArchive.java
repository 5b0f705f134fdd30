package org.bowline.content.image;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.content.catalog.ImageBudget;

/**
 * The images and charts in one archive, and the locations of their blobs. Only headers, manifests and configurations
 * are read to build this index. Thread-safe.
 */
public final class ImageArchive {

    private static final int REFERENCE_WEIGHT = 400; // bytes of heap: a blob, its digest, its file and map entries

    /** Reads the bytes of an archive. */
    public interface Source {
        /**
         * Opens the archive at the given offset. The caller closes the stream, which may extend past the end of the
         * archive.
         */
        InputStream open(long offset) throws IOException;
    }

    private final Source source;
    private final int weight;
    private final List<Image> images = new ArrayList<>();
    private final Map<Digest, List<Digest>> blobsByImage = new HashMap<>();
    private final Map<Digest, ImageParts.Part> parts = new HashMap<>();
    private final Map<Digest, Images.Blob> blobs = new HashMap<>();

    /**
     * Reads an archive and verifies the digests of all blobs. Blocks on disk I/O.
     *
     * @param name the file name, used to derive a name for any image that lacks one
     * @param skipped receives the reason for each chart that cannot be served
     * @return the images; empty if the archive lists none
     * @throws RefusedException {@code IMAGE_INVALID} or {@link MemoryBudget#BUSY}
     */
    public static List<Image> verify(String name, long size, Source source, Consumer<String> skipped)
            throws IOException {
        try (MemoryBudget budget = MemoryBudget.open(name)) {
            ArchiveFiles files = new ArchiveFiles(name, size, source, budget);
            ImageArchive archive = new ImageArchive(name, files, source, skipped);
            files.hashAll(archive.parts.values().stream()
                    .map(ImageParts.Part::file)
                    .filter(Objects::nonNull)
                    .toList());
            for (ImageParts.Part part : archive.parts.values()) {
                ArchiveFiles.File file = part.file();
                if (file != null && !part.blob().digest().equals(files.hash(file))) {
                    throw files.invalid("is corrupt: %s does not match the digest %s"
                            .formatted(ArchiveFiles.shown(file), part.blob().digest()));
                }
            }
            return List.copyOf(archive.images);
        } catch (RefusedException e) {
            throw invalidIfTooLarge(e);
        }
    }

    /** Reads a previously verified archive. Blocks on disk I/O. */
    static ImageArchive open(String name, long size, Source source) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open(name)) {
            Consumer<String> reportedAtUpload = reason -> {};
            return new ImageArchive(name, new ArchiveFiles(name, size, source, budget), source, reportedAtUpload);
        } catch (RefusedException e) {
            throw invalidIfTooLarge(e);
        }
    }

    /** An archive that exceeds the memory budget fails on every attempt, like one that exceeds any other limit. */
    private static RefusedException invalidIfTooLarge(RefusedException failure) {
        return failure.reason().is(MemoryBudget.TOO_LARGE)
                ? new RefusedException(Refusal.IMAGE_INVALID, failure.detail(), failure)
                : failure;
    }

    private ImageArchive(String name, ArchiveFiles files, Source source, Consumer<String> skipped) throws IOException {
        this.source = source;
        Map<Digest, ImageParts> found = read(files, name);
        if (found.values().stream().allMatch(image -> image.names.isEmpty())) {
            String own = repository(name) + (found.size() == 1 ? ":latest" : ""); // multiple images: pull by digest
            found.values().forEach(image -> image.names.add(own));
        }
        HelmCharts charts = new HelmCharts(files, skipped);
        for (ArchiveFiles.File chart : files.charts()) {
            charts.read(chart, found);
        }
        try {
            found.forEach((digest, image) -> images.add(image.image(digest)));
        } catch (IllegalArgumentException e) {
            throw files.invalid("cannot be imported: " + e.getMessage());
        }
        if (!ImageBudget.fitsInItem(images)) {
            throw files.invalid("has too many image names or platforms");
        }
        found.forEach((digest, image) -> blobsByImage.put(digest, List.copyOf(image.parts.keySet())));
        found.values().forEach(image -> parts.putAll(image.parts));
        parts.forEach((digest, part) -> blobs.put(digest, part.blob()));
        weight = REFERENCE_WEIGHT * files.references()
                + (int) ImageBudget.size(images)
                + parts.values().stream().mapToInt(ImageParts.Part::textLength).sum();
    }

    /**
     * Reads all layouts. Docker 25 writes both {@code index.json} and {@code manifest.json}, but leaves the former
     * empty for an unnamed image. Because the paths are sorted, {@code index.json} is read before the
     * {@code manifest.json} in the same directory.
     */
    private static Map<Digest, ImageParts> read(ArchiveFiles files, String name) throws IOException {
        Map<Digest, ImageParts> found = new LinkedHashMap<>();
        Set<String> done = new HashSet<>();
        boolean several =
                files.lists().stream().map(ArchiveFiles::folder).distinct().count() > 1;
        for (String list : files.lists()) {
            String folder = ArchiveFiles.folder(list);
            if (list.endsWith(OciLayout.LIST)) {
                String repository = repository(name) + (several && !folder.isEmpty() ? "/" + slug(folder) : "");
                if (files.find(list).isPresent() && new OciLayout(files, folder).read(repository, found)) {
                    done.add(folder);
                }
            } else if (!done.contains(folder)) {
                new DockerArchive(files).read(folder, found);
            }
        }
        return found;
    }

    /** Derives a repository from a file name, such as {@code localhost/my-app} from {@code images/My App.tar}. */
    private static String repository(String fileName) {
        return "localhost/"
                + slug(fileName.substring(fileName.lastIndexOf('/') + 1).replaceFirst("\\.(tar|oci)\\b.*", ""));
    }

    private static String slug(String text) {
        String words =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ").strip();
        return words.isEmpty() ? "image" : words.replace(' ', '-');
    }

    /** Returns an estimate of the heap that this object retains, in bytes. */
    int weight() {
        return weight;
    }

    Map<Digest, Images.Blob> blobs() {
        return Collections.unmodifiableMap(blobs);
    }

    /** Returns the blobs of each image, keyed by image digest. */
    Map<Digest, List<Digest>> blobsByImage() {
        return Collections.unmodifiableMap(blobsByImage);
    }

    /** Opens one of the {@link #blobs}; the caller closes it. */
    InputStream open(Digest blob, long offset) throws IOException {
        ImageParts.Part part = parts.get(blob);
        if (part == null || offset < 0 || offset > part.blob().size()) {
            throw new IllegalArgumentException("Unknown blob " + blob + " or invalid offset " + offset);
        }
        ArchiveFiles.File file = part.file();
        if (file == null) {
            String rest = Objects.requireNonNull(part.written()).substring((int) offset);
            return new ByteArrayInputStream(rest.getBytes(StandardCharsets.US_ASCII));
        }
        return new LimitedInput(source.open(file.offset() + offset), file.size() - offset);
    }
}
