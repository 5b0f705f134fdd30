package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.osgi.service.component.annotations.Component;

/** Backs up and restores the content store. */
@Component
public final class ContentBackupPart implements BackupPart {
    private static final Pattern FILE = Pattern.compile("(chunks/\\p{XDigit}{2}|objects|refs)/\\p{XDigit}{1,64}");

    @Override
    public String directory() {
        return "store";
    }

    @Override
    public boolean includes(String path) {
        return FILE.matcher(path).matches();
    }

    @Override
    public Kind kind() {
        return Kind.CONTENT;
    }

    @Override
    public long maxSize(String path) {
        return isNamedByDigest(path) ? Long.MAX_VALUE : SMALL_FILE; // a chunk list grows with its content
    }

    @Override
    public boolean isNamedByDigest(String path) {
        return !path.startsWith("refs/");
    }

    /**
     * Adds the content to the backup. An item is included only if it is complete when the backup starts and remains so
     * until its chunks have been copied.
     */
    @Override
    public void write(Path directory, Archive archive) throws IOException {
        List<Path> before = references(directory);
        archive.copy("objects");
        archive.copy("chunks");
        for (Path reference : before) {
            archive.copy("refs/" + reference.getFileName());
        }
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        for (Path file : references(directory)) {
            if (!new StateFile(file)
                    .read(ContentBackupPart::digest)
                    .equals(Optional.of(String.valueOf(file.getFileName())))) {
                throw new IOException(file + " refers to a different content item");
            }
        }
        if (Files.isDirectory(directory)) {
            Files.createFile(new StoreLayout(directory).restored());
        }
    }

    private static List<Path> references(Path store) throws IOException {
        Path directory = new StoreLayout(store).refs();
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static String digest(byte[] json) throws IOException {
        ContentReference reference = Json.MAPPER.readValue(json, ContentReference.class);
        CatalogItem item = reference.item();
        Objects.requireNonNull(reference.group(), "group");
        Objects.requireNonNull(item.name(), "name");
        Objects.requireNonNull(item.manifest(), "manifest");
        return item.digest().hex();
    }
}
