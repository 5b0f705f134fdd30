package org.bowline.cli.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.SignedArchive;
import org.bowline.cli.CliException;

/** A Kubernetes bundle or a provider on the local disk. */
public record ArchiveFile(Path path, CodeKind kind) {
    /** Returns empty if the file is something else. */
    static Optional<ArchiveFile> open(Path file) throws IOException {
        return SignedArchive.kind(() -> Files.newInputStream(file)).map(kind -> new ArchiveFile(file, kind));
    }

    /** Returns the envelope, after checking that it describes this file, or empty if the file is not signed. */
    public Optional<Envelope> envelope() throws IOException {
        try {
            return SignedArchive.envelope(() -> Files.newInputStream(path));
        } catch (ReleaseFormatException e) {
            throw damaged(e);
        }
    }

    void sign(SigningKey key, Path target) throws IOException {
        try {
            AtomicFiles.replace(
                    target, out -> SignedArchive.sign(() -> Files.newInputStream(path), kind, key::sign, out));
        } catch (ReleaseFormatException e) {
            throw damaged(e);
        }
    }

    private CliException damaged(ReleaseFormatException cause) {
        return CliException.preconditionFailed(
                path + " " + cause.getMessage(),
                "Copy the file again, or rebuild it without " + SignedArchive.FILE + " and sign it");
    }
}
