package org.bowline.content.image;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.archive.TarReader;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.content.chunk.Digests;
import tools.jackson.databind.JsonNode;

/**
 * The files in one image archive, and the limits for reading them. The limits count every use of a file, because
 * manifests can refer to the same file any number of times. Not thread-safe; calls block on disk I/O.
 */
final class ArchiveFiles {

    /** The maximum path length in characters. Files with longer paths are ignored. */
    static final int MAX_PATH = 512;

    /** The file that identifies a Zarf package. */
    static final String ZARF = "zarf.yaml";

    private static final Pattern ZARF_COMPONENT = Pattern.compile("components/[^/]+\\.tar");
    private static final Pattern ZARF_CHART = Pattern.compile("[^/]{1,200}/charts/[^/]{1,200}\\.tgz");
    private static final int MAX_MEMBERS = 50_000;
    private static final int MAX_PATHS = 4_000_000; // total characters; a blob path is 77 characters long
    private static final int MAX_JSON = 4 << 20; // bytes; the limit in the OCI Distribution Specification
    private static final int MAX_TOTAL_JSON = 256 << 20; // bytes; a few seconds of parsing
    private static final int MAX_DOCUMENTS = 10_000;
    private static final int MAX_SEEKS = 4000; // each seek hashes a whole chunk, which takes about a millisecond
    private static final int MAX_CACHED = 4 << 20; // bytes of small JSON files that are cached to avoid seeks
    private static final int MAX_CACHED_FILE = 32 << 10; // bytes
    private static final int MAX_REFERENCES = 30_000; // each reference retains up to 400 bytes of heap
    private static final int MAX_NAMES = 1 << 20; // bytes of heap for names and platforms
    private static final int ENTRY_OVERHEAD = 80; // bytes for a string or an array, and its map entry
    private static final int MEMBER_COST = 250; // bytes of heap for a file, its digest and their map entries
    private static final int REFERENCE_COST = 400; // bytes of heap
    private static final int JSON_COST = 16; // bytes of heap per byte of a document while it is parsed
    private static final int MAX_JSON_COST = 8 << 20; // bytes; see ImageJson for why a document needs no more

    /**
     * @param path the normalised path
     * @param offset the offset of the file's first byte in the archive
     * @param size the size in bytes
     * @param magic the first four bytes, big-endian; 0 if the file is shorter
     */
    record File(String path, long offset, long size, int magic) {

        File(String path, long offset, long size, byte[] head) {
            this(
                    path,
                    offset,
                    size,
                    head.length < Integer.BYTES ? 0 : ByteBuffer.wrap(head).getInt());
        }

        byte[] head() {
            return ByteBuffer.allocate(Integer.BYTES).putInt(magic).array();
        }
    }

    private final String name;
    private final ImageArchive.Source source;
    private final MemoryBudget budget;
    private final Map<String, File> files = new HashMap<>();
    private final SortedSet<String> lists = new TreeSet<>();
    private final Map<File, Digest> hashed = new HashMap<>();
    private final Map<File, byte[]> cached = new HashMap<>();
    private final List<File> charts = new ArrayList<>();
    private int cachedBytes;
    private int seeks;
    private long jsonBytes;
    private int documents;
    private int references;
    private int nameBytes;
    private long parserBytes;

    /**
     * Indexes an archive. A compressed file is a single Helm chart, because other archives are stored decompressed.
     *
     * @param name the name of the archive, for error messages
     * @param budget is charged for the index, and for everything that is counted later
     */
    ArchiveFiles(String name, long size, ImageArchive.Source source, MemoryBudget budget) throws IOException {
        this.budget = budget;
        this.name = name;
        this.source = source;
        try (PushbackInputStream in = new PushbackInputStream(new LimitedInput(source.open(0), size), Integer.BYTES)) {
            byte[] head = in.readNBytes(Integer.BYTES);
            if (OuterCompression.isCompressed(head)) {
                charts.add(new File(name, 0, size, head));
                return;
            }
            in.unread(head);
            index(new TarReader(in, this::invalid));
        }
        if (files.containsKey(ZARF)) {
            for (File file : new LinkedHashSet<>(new TreeMap<>(files).values())) { // links share a File
                if (ZARF_COMPONENT.matcher(file.path()).matches()) {
                    indexComponent(file);
                }
            }
        }
    }

    /** Finds the charts in a component of a Zarf package, which is an uncompressed tar archive. */
    private void indexComponent(File component) throws IOException {
        try (InputStream in = open(component)) {
            TarReader tar = new TarReader(in, problem -> invalid(shown(component), problem));
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                TarReader.Entry entry = next.get();
                if (entry.type() == TarReader.Type.FILE
                        && ZARF_CHART.matcher(entry.path()).matches()) {
                    if (charts.size() == Image.MAX_PER_ARCHIVE) {
                        throw invalid("has more than " + Image.MAX_PER_ARCHIVE + " charts");
                    }
                    byte[] head = tar.content().readNBytes(Integer.BYTES);
                    charts.add(new File(entry.path(), component.offset() + entry.offset(), entry.size(), head));
                }
            }
        }
    }

    /**
     * Indexes the archive. A link is treated as the file it points to. If two files have the same path, the last one
     * wins.
     */
    private void index(TarReader tar) throws IOException {
        Map<String, String> links = new HashMap<>();
        int members = 0;
        int characters = 0;
        for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
            TarReader.Entry entry = next.get();
            characters += entry.path().length() + entry.link().length();
            if (++members > MAX_MEMBERS || characters > MAX_PATHS) {
                throw invalid("has more than %d members, or its paths total more than %d characters"
                        .formatted(MAX_MEMBERS, MAX_PATHS));
            }
            if (Math.max(entry.path().length(), entry.link().length()) > MAX_PATH) {
                continue;
            }
            budget.charge(
                    MEMBER_COST + 2L * (entry.path().length() + entry.link().length()));
            String path = normalize(entry.path());
            switch (entry.type()) {
                case FILE -> add(path, entry, tar.content());
                case HARD_LINK -> links.put(path, normalize(entry.link()));
                case SYMBOLIC_LINK -> links.put(path, normalize(folder(path) + entry.link()));
                default -> {} // other entry types have no data to serve
            }
        }
        if (!tar.hasEndMark()) {
            throw invalid("is truncated");
        }
        links.forEach((path, target) -> files.computeIfAbsent(path, link -> files.get(target)));
    }

    private void add(String path, TarReader.Entry entry, InputStream content) throws IOException {
        byte[] head = content.readNBytes((int) Math.min(entry.size(), MAX_CACHED_FILE));
        File file = new File(path, entry.offset(), entry.size(), head);
        files.put(path, file);
        if (head.length == file.size() && head.length > 0 && head[0] == '{' && cachedBytes < MAX_CACHED) {
            budget.charge(ENTRY_OVERHEAD + head.length);
            cached.put(file, head);
            cachedBytes += ENTRY_OVERHEAD + head.length;
        }
        if (ImageDetector.isList(path, new ByteArrayInputStream(head))) {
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

    /** Returns the directory of a path with a trailing slash, or an empty string for the top level. */
    static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /**
     * Returns the sorted paths of the image lists. The {@code index.json} of an OCI layout is included even if the file
     * is missing.
     */
    SortedSet<String> lists() {
        return lists;
    }

    /** Returns the packaged Helm charts, in the same order on every host. */
    List<File> charts() {
        return charts;
    }

    static RefusedException invalid(String name, String problem) {
        return new RefusedException(Refusal.IMAGE_INVALID, name + " " + problem);
    }

    /** @param problem the rest of a sentence that starts with the archive's name */
    RefusedException invalid(String problem) {
        return invalid(name, problem);
    }

    Optional<File> find(String path) {
        return Optional.ofNullable(files.get(normalize(path)));
    }

    File require(String path) throws RefusedException {
        return find(path).orElseThrow(() -> invalid("does not contain " + DisplayName.sanitise(path, Image.MAX_NAME)));
    }

    /** Counts one reference to a manifest, a configuration or a layer, whether or not the archive contains it. */
    void countReference() throws RefusedException {
        if (++references > MAX_REFERENCES) {
            throw invalid("has more than " + MAX_REFERENCES + " references to manifests and layers");
        }
        budget.charge(REFERENCE_COST);
    }

    /** Counts image names or platforms as they are collected. {@code ImageBudget} checks the final list. */
    void countNames(Collection<String> names) throws RefusedException {
        nameBytes +=
                names.stream().mapToInt(text -> ENTRY_OVERHEAD + text.length()).sum();
        if (nameBytes > MAX_NAMES) {
            throw invalid("has too many image names or platforms");
        }
    }

    /** Returns the number of references counted so far, as a measure of the parsed archive's heap usage. */
    int references() {
        return references;
    }

    /** Opens a file. The caller closes the stream. */
    InputStream open(File file) throws IOException {
        byte[] bytes = cached.get(file);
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
            throw invalid("contains a manifest larger than 4 MiB: " + shown(file));
        }
        jsonBytes += file.size();
        if (++documents > MAX_DOCUMENTS || jsonBytes > MAX_TOTAL_JSON) {
            throw invalid("refers to more than %d manifests and configurations, or to more than %d MiB of them"
                    .formatted(MAX_DOCUMENTS, MAX_TOTAL_JSON >> 20));
        }
        reserveForParser(Math.min(JSON_COST * file.size(), MAX_JSON_COST));
        try (InputStream in = open(file)) {
            return new ImageJson(in);
        } catch (MalformedJsonException e) {
            throw invalid("contains invalid or oversized JSON in " + shown(file));
        }
    }

    /** Documents are parsed one after another, so only the most expensive one is charged. */
    private void reserveForParser(long bytes) throws RefusedException {
        if (bytes > parserBytes) {
            budget.charge(bytes - parserBytes);
            parserBytes = bytes;
        }
    }

    /** Returns the memory budget for reading this archive. */
    MemoryBudget budget() {
        return budget;
    }

    /** Hashes files in one pass over the archive, so that {@link #hash} need not seek to each of them. */
    void hashAll(Collection<File> targets) throws IOException {
        SortedSet<File> ordered = new TreeSet<>(Comparator.comparingLong(File::offset));
        ordered.addAll(targets);
        try (InputStream in = source.open(0)) {
            long position = 0;
            for (File file : ordered) {
                in.skipNBytes(file.offset() - position);
                hashed.put(file, Digests.digest(new LimitedInput(in, file.size())));
                position = file.offset() + file.size();
            }
        }
    }

    /** Returns the digest of a file. Each file is read only once, even if several images share it. */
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

    /** Parses the digest in a field of an image manifest. */
    Digest digest(JsonNode field) throws RefusedException {
        try {
            return new Digest(field.asString(""));
        } catch (IllegalArgumentException e) {
            throw invalid("contains a digest that is not SHA-256: "
                    + DisplayName.sanitise(field.asString(""), Image.MAX_NAME));
        }
    }

    static String shown(File file) {
        return DisplayName.sanitise(file.path(), Image.MAX_NAME);
    }
}
