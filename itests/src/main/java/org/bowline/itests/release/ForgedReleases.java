package org.bowline.itests.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseReader;
import org.bowline.cli.release.SigningKey;

/** Turns valid releases into invalid ones that Bowline's own tools would never produce. */
final class ForgedReleases {

    private ForgedReleases() {}

    /** Alters the manifest and signs it again, so that the signature is valid but the manifest is wrong. */
    static void manifest(Path release, String from, String to, SigningKey key) throws IOException {
        InputStream in = new ByteArrayInputStream(Files.readAllBytes(release));
        String manifest = new String(new ReleaseReader(in).envelope().payload(), StandardCharsets.UTF_8);
        if (!manifest.contains(from)) {
            throw new IOException("the manifest does not contain " + from + ": " + manifest);
        }
        byte[] payload = manifest.replace(from, to).getBytes(StandardCharsets.UTF_8);
        byte[] json = key.sign(new Envelope(payload, List.of())).json();
        try (OutputStream out = Files.newOutputStream(release)) {
            out.write(TarHeader.of(ReleaseReader.ENVELOPE, json.length));
            out.write(json);
            out.write(new byte[TarHeader.padding(json.length)]);
            in.transferTo(out);
        }
    }

    /** Copies a release with one byte of its last file changed. */
    static void lastFile(Path release) throws IOException {
        byte[] file = Files.readAllBytes(release);
        file[file.length - 4096] ^= 1; // within the last jar
        Files.write(release, file);
    }
}
