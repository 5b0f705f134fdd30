package org.bowline.cli.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.cli.CliException;

/**
 * A file that is packed into a release.
 *
 * @param entry the file's entry in the manifest
 * @param bytes opens the file's content
 */
record PackedFile(ReleaseManifest.Entry entry, Source bytes) {
    /** Opens a file. */
    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }

    static PackedFile of(String path, Path file) throws IOException {
        return new PackedFile(
                new ReleaseManifest.Entry(path, Files.size(file), Sha256.hex(file)), () -> Files.newInputStream(file));
    }

    static PackedFile of(String path, byte[] bytes) {
        return new PackedFile(
                new ReleaseManifest.Entry(path, bytes.length, Sha256.hex(bytes)),
                () -> new ByteArrayInputStream(bytes));
    }

    void write(OutputStream out) throws IOException {
        out.write(TarHeader.of(entry.path(), entry.size()));
        try (InputStream in = bytes.open()) {
            if (!Sha256.copy(in, entry.size(), out).equals(entry.sha256())) {
                throw CliException.preconditionFailed(
                        entry.path() + " changed while it was being packed",
                        "Wait until the file is fully written, then try again");
            }
        }
        out.write(new byte[TarHeader.padding(entry.size())]);
    }
}
