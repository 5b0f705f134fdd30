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
 * The bytes of one part of an upload. With a checksum they wait in a file of their own until it is proven: the upload
 * must not take one byte of a part that is wrong. Without, they stream.
 */
final class UploadPart {
    /** The one algorithm. */
    static final String ALGORITHM = "sha256";

    private static final long MAX_CHECKED = 64 << 20;

    private UploadPart() {}

    /**
     * The body of the request; the caller closes it.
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
            throw new RefusedException(Refusal.REQUEST_INVALID, "Upload-Checksum is not base64", e);
        }
        throw Exchange.invalid("Upload-Checksum, expected: sha256 and a hash in base64");
    }

    private static InputStream checked(InputStream body, byte[] expected) throws IOException {
        FileChannel file = unnamedFile();
        try {
            String hash = Sha256.copy(body, MAX_CHECKED + 1, Channels.newOutputStream(file));
            if (file.position() > MAX_CHECKED) {
                throw new RefusedException(
                        Refusal.REQUEST_TOO_LARGE, "A part with a checksum has at most " + MAX_CHECKED + " bytes");
            }
            if (!hash.equals(HexFormat.of().formatHex(expected))) {
                throw new RefusedException(Refusal.CHECKSUM_MISMATCH, "This part is not what was sent");
            }
            return Channels.newInputStream(file.position(0));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** A file that has no name any more: whatever happens, nothing of it stays. */
    private static FileChannel unnamedFile() throws IOException {
        Path path = Files.createTempFile("bowline-slice", null);
        return FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }
}
