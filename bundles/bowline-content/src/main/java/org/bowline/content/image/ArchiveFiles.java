package org.bowline.content.image;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.archive.TarReader;
import org.bowline.content.chunk.Digests;

/**
 * The files in one image archive, and the budget for reading them. The budget counts every use of a file, because
 * manifests can refer to the same file any number of times. Not thread-safe; calls block on disk I/O.
 */
final class ArchiveFiles {

    /** Files with longer paths, in characters, are ignored. */
    static final int MAX_PATH = 512;

    private static final int MAX_MEMBERS = 50_000;
    private static final int MAX_PATHS = 4_000_000; // characters in total; the path of a blob has 77
    private static final int MAX_JSON = 4 << 20; // bytes; the limit of the OCI Distribution Specification
    private static final int MAX_TOTAL_JSON = 256 << 20; // bytes; a few seconds of parsing
    private static final int MAX_DOCUMENTS = 10_000;
    private static final int MAX_SEEKS = 4000; // each one hashes a whole chunk, which takes about a millisecond
    private static final int MAX_KEPT = 4 << 20; // bytes of small JSON files that are kept to avoid seeks
    private static final int MAX_KEPT_FILE = 32 << 10; // bytes
    private static final int MAX_REFERENCES = 30_000; // each one keeps up to 400 bytes of heap
    private static final int MAX_NAMES = 1 << 20; // bytes of heap for names and platforms
    private static final int ENTRY_OVERHEAD = 80; // bytes of a string or an array, and its map entry

    /**
     * @param path normalized
     * @param offset of its first byte in the archive
     * @param size in bytes
     * @param magic its first four bytes, big-endian; 0 if it is shorter
     */
    record File(String path, long offset, long size, int magic) {}

    private final String name;
    private final ImageArchive.Source source;
    private final Map<String, File> files = new HashMap<>();
    private final SortedSet<String> lists = new TreeSet<>();
    private final Map<File, Digest> hashed = new HashMap<>();
    private final Map<File, byte[]> kept = new HashMap<>();
    private int keptBytes;
    private int seeks;
    private long jsonBytes;
    private int documents;
    private int references;
    private int nameBytes;

    /** @param name of the archive, for refusals */
    ArchiveFiles(String name, long size, ImageArchive.Source source) throws IOException {
        this.name = name;
        this.source = source;
        try (InputStream in = new LimitedInput(source.open(0), size)) {
            index(new TarReader(in, this::invalid));
        }
    }

    /** A link to a file counts as that file. If two files have the same path, the last one wins. */
    private void index(TarReader tar) throws IOException {
        Map<String, String> links = new HashMap<>();
        int members = 0;
        int characters = 0;
        for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
            TarReader.Entry entry = next.get();
            characters += entry.path().length() + entry.link().length();
            if (++members > MAX_MEMBERS || characters > MAX_PATHS) {
                throw invalid("has more than %d members, or paths of more than %d characters in total"
                        .formatted(MAX_MEMBERS, MAX_PATHS));
            }
            if (Math.max(entry.path().length(), entry.link().length()) > MAX_PATH) {
                continue;
            }
            String path = normalize(entry.path());
            switch (entry.type()) {
                case FILE -> add(path, entry, tar.content());
                case HARD_LINK -> links.put(path, normalize(entry.link()));
                case SYMBOLIC_LINK -> links.put(path, normalize(folder(path) + entry.link()));
                default -> {} // has no bytes that could be served
            }
        }
        if (!tar.hasEndMark()) {
            throw invalid("is truncated");
        }
        links.forEach((path, target) -> files.computeIfAbsent(path, link -> files.get(target)));
    }

    private void add(String path, TarReader.Entry entry, InputStream content) throws IOException {
        byte[] begin = content.readNBytes((int) Math.min(entry.size(), MAX_KEPT_FILE));
        int magic = begin.length < Integer.BYTES ? 0 : ByteBuffer.wrap(begin).getInt();
        File file = new File(path, entry.offset(), entry.size(), magic);
        files.put(path, file);
        if (begin.length == file.size() && begin.length > 0 && begin[0] == '{' && keptBytes < MAX_KEPT) {
            kept.put(file, begin);
            keptBytes += ENTRY_OVERHEAD + begin.length;
        }
        if (ImageDetector.isList(path, new ByteArrayInputStream(begin))) {
            lists.add(path);
        } else if (path.equals(folder(path) + "oci-layout")) {
            lists.add(folder(path) + OciLayout.LIST);
        }
    }

    /** Removes {@code .}, {@code ..} and empty segments from a path. */
    static String normalize(String path) {
        Deque<String> segments = new ArrayDeque<>();
        for (String segment : path.split("/", -1)) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return String.join("/", segments);
    }

    /** The folder of a path with a trailing slash, or empty text for the top level. */
    static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** The sorted paths of the image lists. Includes an {@code index.json} that is missing from an OCI layout. */
    SortedSet<String> lists() {
        return lists;
    }

    static RefusedException invalid(String name, String wrong) {
        return new RefusedException(Refusal.IMAGE_INVALID, name + " " + wrong);
    }

    /** @param wrong continues a sentence that begins with the archive's name */
    RefusedException invalid(String wrong) {
        return invalid(name, wrong);
    }

    Optional<File> find(String path) {
        return Optional.ofNullable(files.get(normalize(path)));
    }

    File require(String path) throws RefusedException {
        return find(path).orElseThrow(() -> invalid("lacks " + DisplayName.shown(path, Image.MAX_NAME)));
    }

    /** Counts one reference to a manifest, a configuration or a layer, whether or not the archive has it. */
    void countReference() throws RefusedException {
        if (++references > MAX_REFERENCES) {
            throw invalid("has more than " + MAX_REFERENCES + " references to manifests and layers");
        }
    }

    /** Counts image names or platforms while they are collected; {@code ImageBudget} checks the final list. */
    void countNames(Collection<String> names) throws RefusedException {
        nameBytes +=
                names.stream().mapToInt(text -> ENTRY_OVERHEAD + text.length()).sum();
        if (nameBytes > MAX_NAMES) {
            throw invalid("has too many image names or platforms");
        }
    }

    /** The number of references so far, which is a measure of the heap that the parsed archive keeps. */
    int references() {
        return references;
    }

    /** The caller closes it. */
    private InputStream open(File file) throws IOException {
        byte[] bytes = kept.get(file);
        if (bytes != null) {
            return new ByteArrayInputStream(bytes);
        }
        if (++seeks > MAX_SEEKS) {
            throw invalid("has too many manifests: reading them takes more than " + MAX_SEEKS + " seeks");
        }
        return new LimitedInput(source.open(file.offset()), file.size());
    }

    ImageJson json(File file) throws IOException {
        if (file.size() > MAX_JSON) {
            throw invalid("has a manifest of more than 4 MiB: " + shown(file));
        }
        jsonBytes += file.size();
        if (++documents > MAX_DOCUMENTS || jsonBytes > MAX_TOTAL_JSON) {
            throw invalid("refers to more than %d manifests and configurations, or to more than %d MiB of them"
                    .formatted(MAX_DOCUMENTS, MAX_TOTAL_JSON >> 20));
        }
        try (InputStream in = open(file)) {
            return new ImageJson(in);
        } catch (JsonProcessingException e) {
            throw invalid("has invalid or too much JSON in " + shown(file));
        }
    }

    /** Hashes files in one pass over the archive, so that {@link #hash} need not seek to each of them. */
    void hashAll(Collection<File> wanted) throws IOException {
        SortedSet<File> ordered = new TreeSet<>(Comparator.comparingLong(File::offset));
        ordered.addAll(wanted);
        try (InputStream in = source.open(0)) {
            long position = 0;
            for (File file : ordered) {
                in.skipNBytes(file.offset() - position);
                hashed.put(file, Digests.digest(new LimitedInput(in, file.size())));
                position = file.offset() + file.size();
            }
        }
    }

    /** Reads each file once, however many images have it. */
    Digest hash(File file) throws IOException {
        Digest digest = hashed.get(file);
        if (digest == null) {
            try (InputStream in = open(file)) {
                digest = Digests.digest(in);
            }
            hashed.put(file, digest);
        }
        return digest;
    }

    /** The digest in a field of a manifest. */
    Digest digest(JsonNode field) throws RefusedException {
        try {
            return new Digest(field.asText());
        } catch (IllegalArgumentException e) {
            throw invalid("has a digest that is no SHA-256: " + DisplayName.shown(field.asText(), Image.MAX_NAME));
        }
    }

    static String shown(File file) {
        return DisplayName.shown(file.path(), Image.MAX_NAME);
    }
}
