package org.bowline.cli.release;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.bowline.cli.CliException;

/**
 * A release file on the local disk.
 *
 * @param manifest the release's manifest, not yet verified
 */
public record ReleaseFile(Path path, Envelope envelope, ReleaseManifest manifest) {
    /** Opens a release and reads only its envelope. */
    public static ReleaseFile open(Path file) throws IOException {
        return read(file, (reader, in) -> {
            Envelope envelope = reader.envelope();
            return new ReleaseFile(file, envelope, envelope.manifest());
        });
    }

    /** Reads all files, and throws if any does not match the manifest. */
    public void verify() throws IOException {
        read(path, (reader, in) -> {
            reader.envelope();
            reader.files(manifest, file -> OutputStream.nullOutputStream());
            return this;
        });
    }

    /** Verifies the release, signs it with the given key, and writes it to the target file. */
    void sign(SigningKey key, Path target) throws IOException {
        verify();
        Envelope signed = key.sign(envelope);
        read(path, (reader, in) -> {
            reader.envelope();
            AtomicFiles.replace(target, out -> {
                ReleaseDraft.writeEnvelope(signed, out);
                in.transferTo(out);
            });
            return this;
        });
    }

    private interface Reading<T> {
        T from(ReleaseReader reader, InputStream in) throws IOException;
    }

    private static <T> T read(Path file, Reading<T> reading) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 64 << 10)) {
            return reading.from(new ReleaseReader(in), in);
        } catch (ReleaseFormatException e) {
            throw CliException.preconditionFailed(
                    file + " " + e.getMessage(),
                    "Copy the file again, or rebuild it with bowline release and bowline sign");
        }
    }
}
