package org.bowline.rest;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.hash.Sha256;
import org.bowline.spi.rest.Exchange;

/**
 * Reads one part of an upload. If the part has a checksum, it is buffered in a temporary file and verified first, so
 * that corrupt data is never appended to the upload. Otherwise, it is streamed directly.
 */
final class UploadPart {
    /** The only supported checksum algorithm. */
    static final String ALGORITHM = "sha256";

    private static final long MAX_CHECKED = 64 << 20;

    private UploadPart() {}

    /**
     * Returns the request body, which the caller must close.
     *
     * @throws RefusedException {@code CHECKSUM_MISMATCH}, {@code REQUEST_INVALID}, {@code REQUEST_TOO_LARGE}
     */
    static InputStream open(Exchange exchange) throws IOException {
        Optional<String> checksum = exchange.header("Upload-Checksum");
        return checksum.isPresent() ? checked(exchange.input(), hash(checksum.get())) : exchange.input();
    }

    private static byte[] hash(String header) throws RefusedException {
        String[] parts = header.strip().split(" ");
        try {
            byte[] hash = parts.length == 2 ? Base64.getDecoder().decode(parts[1]) : new byte[0];
            if (parts[0].equals(ALGORITHM) && hash.length == 32) {
                return hash;
            }
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "Upload-Checksum is not valid base64", e);
        }
        throw Exchange.invalid("Upload-Checksum must be 'sha256' followed by a base64-encoded hash");
    }

    private static InputStream checked(InputStream body, byte[] expected) throws IOException {
        FileChannel file = unnamedFile();
        try {
            String hash = Sha256.copy(body, MAX_CHECKED + 1, Channels.newOutputStream(file));
            if (file.position() > MAX_CHECKED) {
                throw new RefusedException(
                        Refusal.REQUEST_TOO_LARGE, "A part with a checksum must not exceed " + MAX_CHECKED + " bytes");
            }
            if (!hash.equals(HexFormat.of().formatHex(expected))) {
                throw new RefusedException(
                        Refusal.CHECKSUM_MISMATCH, "The uploaded part does not match its Upload-Checksum");
            }
            return Channels.newInputStream(file.position(0));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Opens a temporary file that is unlinked immediately, so that nothing is left behind after a crash. */
    private static FileChannel unnamedFile() throws IOException {
        Path path = Files.createTempFile("bowline-slice", null);
        return FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }
}
