package org.bowline.graphs.store;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The saved form of the store: a ZIP file with the entry {@code timeline}, followed by an entry {@code KIND/ID} for
 * each database. ZIP provides a checksum for each entry. Calls block on disk I/O.
 */
record StoreFile(Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreFile.class);
    private static final String TIMELINE = "timeline";
    private static final int MAX_TIMELINE = 256; // bytes

    record Contents(Timeline.State timeline, Map<Subject, Database> databases) {}

    /** Returns everything before the first corrupt entry, or nothing if there is no readable file. */
    Contents load() {
        Timeline.State timeline = Timeline.State.INITIAL;
        Map<Subject, Database> databases = new LinkedHashMap<>();
        if (!Files.exists(path)) {
            return new Contents(timeline, databases);
        }
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
            ZipEntry first = zip.getNextEntry();
            if (first == null || !first.getName().equals(TIMELINE)) {
                throw new IOException("the file does not start with the entry " + TIMELINE);
            }
            timeline = Json.read(readEntry(zip, MAX_TIMELINE), Timeline.State.class);
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Subject subject = subject(entry.getName());
                databases.put(subject, Database.open(subject.kind(), readEntry(zip, Database.size(subject.kind()))));
            }
        } catch (IOException | IllegalArgumentException e) { // the latter for a corrupt name
            LOG.warn(
                    "Cannot read all of {}, so only {} graphs keep their history: {}",
                    path,
                    databases.size(),
                    e.toString());
        }
        return new Contents(timeline, databases);
    }

    /** Reads to the entry's end, where its checksum is verified. */
    private static byte[] readEntry(ZipInputStream zip, int maxBytes) throws IOException {
        byte[] bytes = zip.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new IOException("an entry has more than " + maxBytes + " bytes");
        }
        return bytes;
    }

    private static Subject subject(String entryName) throws IOException {
        String[] parts = entryName.split("/", 2);
        if (parts.length < 2) {
            throw new IOException("an entry has an invalid name");
        }
        return new Subject(SubjectKind.valueOf(parts[0]), parts[1]);
    }

    /** Replaces the file. A failure leaves the previous file, and no temporary one. */
    void save(Contents contents) throws IOException {
        Files.createDirectories(Objects.requireNonNull(path.getParent()));
        AtomicFiles.replace(path, out -> {
            ZipOutputStream zip = new ZipOutputStream(out);
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry(TIMELINE));
            zip.write(Json.bytes(contents.timeline()));
            for (Map.Entry<Subject, Database> entry : contents.databases().entrySet()) {
                zip.putNextEntry(new ZipEntry(
                        entry.getKey().kind() + "/" + entry.getKey().id()));
                zip.write(entry.getValue().bytes());
            }
            zip.finish(); // the caller still has to sync the stream, so it must stay open
        });
    }
}
