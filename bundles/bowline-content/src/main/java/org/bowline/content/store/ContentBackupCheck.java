package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.osgi.service.component.annotations.Component;

/** Checks that each reference in a backup describes the content that it is named after. */
@Component
public final class ContentBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        Path references = new StoreLayout(data.resolve("store")).refs();
        if (!Files.isDirectory(references)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(references)) {
            for (Path file : files) {
                if (!new StateFile(file)
                        .read(ContentBackupCheck::digest)
                        .equals(Optional.of(String.valueOf(file.getFileName())))) {
                    throw new IOException(file + " describes other content");
                }
            }
        }
    }

    private static String digest(byte[] json) throws IOException {
        ContentReference reference = ContentJson.MAPPER.readValue(json, ContentReference.class);
        CatalogItem item = reference.item();
        Objects.requireNonNull(reference.group(), "group");
        Objects.requireNonNull(item.name(), "name");
        Objects.requireNonNull(item.manifest(), "manifest");
        return item.digest().hex();
    }
}
