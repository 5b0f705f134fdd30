package org.bowline.content.image;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.base.archive.TarIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The images in one tar archive, and where their blobs lie in it. Only headers, manifests and configurations are read
 * to find that out. Safe for use by any thread.
 */
public final class ImageArchive {

    private static final Logger LOG = LoggerFactory.getLogger(ImageArchive.class);
    private static final int MAX_TEXT = 100_000; // characters of all names and platforms; the group's log has them
    private static final Pattern FIRST_FILE = Pattern.compile("oci-layout|(blobs/sha256/|sha256:)[0-9a-f]{64}"
            + "|[0-9a-f]{64}(\\.json|\\.tar|\\.tar\\.gz|/VERSION|/json|/layer\\.tar)");
    private static final Map<String, Pattern> FIRST_LIST = Map.of(
            "index.json", Pattern.compile("\"manifests\".*\"application/vnd\\.", Pattern.DOTALL),
            "manifest.json", Pattern.compile("\\A\\s*\\[.*\"(RepoTags|Layers)\"", Pattern.DOTALL),
            "repositories", Pattern.compile("\\A\\{.*\"[0-9a-f]{64}\"", Pattern.DOTALL));

    /** Reads the bytes of an archive. */
    public interface Source {
        /** The caller closes the stream, which may go on behind the archive's end. */
        InputStream open(long offset) throws IOException;
    }

    private final Source source;
    private final Map<Digest, ImageParts> found;
    private final List<Image> images = new ArrayList<>();
    private final Map<Digest, ImageParts.Part> parts = new HashMap<>();
    private final Map<Digest, Images.Blob> blobs = new HashMap<>();

    /** Whether a tar that begins with these bytes is an archive of images. The lists of images often come last. */
    public static boolean beginsWith(byte[] begin) {
        InputStream in = new ByteArrayInputStream(begin);
        try {
            Optional<TarIndex.File> first = new TarIndex(in, IOException::new).next();
            String path = first.map(TarIndex.File::path).orElse("");
            Pattern list = FIRST_LIST.get(path);
            if (list == null) {
                return FIRST_FILE.matcher(path).matches();
            }
            byte[] text = in.readNBytes((int) Math.min(first.orElseThrow().size(), 2048));
            return list.matcher(new String(text, StandardCharsets.UTF_8)).find();
        } catch (IOException e) {
            LOG.trace("The file is no tar archive", e);
            return false;
        }
    }

    /**
     * Reads an archive and hashes all blobs; waits for the disk.
     *
     * @param name of the file; an image without a name is named after it
     * @return none if the archive has no list of images, so that it only begins like one
     * @throws RefusedException {@code IMAGE_INVALID}
     */
    public static List<Image> verify(String name, long size, Source source) throws IOException {
        ArchiveFiles files = new ArchiveFiles(name, size, source);
        if (files.find("index.json").or(() -> files.find("manifest.json")).isEmpty()) {
            return List.of();
        }
        ImageArchive archive = new ImageArchive(name, files, source);
        for (ImageParts image : archive.found.values()) {
            for (ImageParts.Part part : image.parts.values()) {
                TarIndex.File file = part.file();
                if (file != null && !part.blob().digest().equals(files.hash(file))) {
                    throw files.invalid("has other bytes in %s than those of %s"
                            .formatted(ArchiveFiles.shown(file), part.blob().digest()));
                }
            }
        }
        return List.copyOf(archive.images);
    }

    /** Reads an archive that was verified before; waits for the disk. */
    static ImageArchive open(String name, long size, Source source) throws IOException {
        return new ImageArchive(name, new ArchiveFiles(name, size, source), source);
    }

    private ImageArchive(String name, ArchiveFiles files, Source source) throws IOException {
        this.source = source;
        found = read(files, repository(name));
        if (found.values().stream().allMatch(image -> image.names.isEmpty())) {
            String own = repository(name) + (found.size() == 1 ? ":latest" : ""); // several are pulled by digest
            found.values().forEach(image -> image.names.add(own));
        }
        try {
            found.forEach((digest, image) -> images.add(image.image(digest)));
        } catch (IllegalArgumentException e) {
            throw files.invalid("has something that is " + e.getMessage());
        }
        if (!fitInCatalog(images)) {
            throw files.invalid("has more than " + Image.MAX_PER_ARCHIVE + " images, or too many names for them");
        }
        found.values().forEach(image -> parts.putAll(image.parts));
        parts.forEach((digest, part) -> blobs.put(digest, part.blob()));
    }

    /** Whether one item of the catalog may have that many images and names. */
    public static boolean fitInCatalog(List<Image> images) {
        return images.size() <= Image.MAX_PER_ARCHIVE && images.toString().length() <= MAX_TEXT;
    }

    /** Docker 25 writes both lists, and leaves the first one empty for an image without a name. */
    private static Map<Digest, ImageParts> read(ArchiveFiles files, String defaultRepository) throws IOException {
        Map<Digest, ImageParts> found =
                files.find("index.json").isPresent() ? new OciLayout(files, defaultRepository).read() : Map.of();
        if (found.isEmpty() && files.find("manifest.json").isPresent()) {
            found = new DockerArchive(files).read();
        }
        if (found.isEmpty()) {
            throw files.invalid("lists no image in index.json or manifest.json");
        }
        return found;
    }

    /** {@code localhost/my-app} for {@code images/My App.tar}. */
    private static String repository(String fileName) {
        String stem = fileName.substring(fileName.lastIndexOf('/') + 1).replaceFirst("\\.(tar|oci)\\b.*", "");
        String words =
                stem.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ").strip();
        return "localhost/" + (words.isEmpty() ? "image" : words.replace(' ', '-'));
    }

    Map<Digest, Images.Blob> blobs() {
        return Collections.unmodifiableMap(blobs);
    }

    /** The blobs of each image, by the image's digest. */
    Map<Digest, Set<Digest>> blobsByImage() {
        Map<Digest, Set<Digest>> all = new HashMap<>();
        found.forEach((digest, image) -> all.put(digest, image.parts.keySet()));
        return all;
    }

    /** Opens one of the {@link #blobs}; the caller closes it. */
    InputStream open(Digest blob, long offset) throws IOException {
        ImageParts.Part part = parts.get(blob);
        if (part == null || offset < 0 || offset > part.blob().size()) {
            throw new IllegalArgumentException("no byte " + offset + " of " + blob);
        }
        TarIndex.File file = part.file();
        if (file == null) {
            String rest = Objects.requireNonNull(part.written()).substring((int) offset);
            return new ByteArrayInputStream(rest.getBytes(StandardCharsets.US_ASCII));
        }
        return new LimitedInput(source.open(file.offset() + offset), file.size() - offset);
    }
}
