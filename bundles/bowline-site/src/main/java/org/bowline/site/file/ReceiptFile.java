package org.bowline.site.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.base.application.Inventory;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;

/**
 * A receipt whose signature matches its contents. Anyone can create a host key, so compare the signer with that of an
 * earlier receipt if it matters who wrote it.
 *
 * <p>The file is UTF-8 text. It has the line {@code bowline-receipt 1}, a line with the {@link Receipt} as JSON, the
 * lines of the {@link Inventory}, and {@code signature KEY SIGNATURE}. The key is the host's X.509 public key, and both
 * are in base64. The signed message is the first line, followed by the SHA-256 hash of all preceding lines in hex.
 */
public record ReceiptFile(Receipt receipt, Inventory inventory, HostId signer) {
    private static final String FIRST_LINE = "bowline-receipt 1\n";
    private static final String SIGNATURE = "signature ";

    /** Writes the lines of an inventory. */
    public interface InventoryWriter {
        void writeTo(Appendable out) throws IOException;
    }

    /** Writes and signs a receipt. The stream is flushed; the caller closes it. */
    public static void write(Receipt receipt, InventoryWriter inventory, Identity host, OutputStream out)
            throws IOException {
        MessageDigest hash = Sha256.digest();
        Writer text = new BufferedWriter(new OutputStreamWriter(new DigestOutputStream(out, hash), UTF_8));
        text.write(FIRST_LINE);
        text.write(Json.MAPPER.rebuild().build().writeValueAsString(receipt)
                + "\n"); // a copy, for another module's records
        inventory.writeTo(text);
        text.flush();
        Base64.Encoder base64 = Base64.getEncoder();
        String key = base64.encodeToString(host.certificate().getPublicKey().getEncoded());
        text.write(SIGNATURE + key + " " + base64.encodeToString(host.sign(message(hash))) + "\n");
        text.flush();
    }

    private static byte[] message(MessageDigest hash) {
        return (FIRST_LINE + Sha256.hex(hash)).getBytes(UTF_8);
    }

    /** Returns whether a file begins like a receipt. */
    public static boolean isReceipt(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(FIRST_LINE.length()), FIRST_LINE.getBytes(UTF_8));
        }
    }

    /**
     * Reads a receipt into memory, and verifies it.
     *
     * @throws IllegalArgumentException if it is invalid; the message is a phrase that follows the file's name
     */
    public static ReceiptFile read(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), UTF_8);
        int signedLength = text.lastIndexOf("\n" + SIGNATURE) + 1;
        if (signedLength == 0) {
            throw new IllegalArgumentException("is truncated");
        }
        String signed = text.substring(0, signedLength);
        HostId signer = verify(signed, text.substring(signedLength + SIGNATURE.length()));
        try (BufferedReader lines = new BufferedReader(new StringReader(signed.substring(FIRST_LINE.length())))) {
            Receipt receipt = Json.read(String.valueOf(lines.readLine()).getBytes(UTF_8), Receipt.class);
            Inventory inventory = new Inventory();
            inventory.read(lines);
            if (receipt.hosts().stream().noneMatch(host -> signer.equals(host.id()))) {
                throw new IllegalArgumentException("it is not signed by one of its hosts");
            }
            return new ReceiptFile(receipt, inventory, signer);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("is invalid: " + e.getMessage(), e);
        }
    }

    private static HostId verify(String signed, String keyAndSignature) {
        String[] words = keyAndSignature.strip().split(" ", -1);
        MessageDigest hash = Sha256.digest();
        hash.update(signed.getBytes(UTF_8));
        try {
            HostId signer = HostId.of(Base64.getDecoder().decode(words[0]));
            if (words.length == 2
                    && signer.hasSigned(
                            words[0], message(hash), Base64.getDecoder().decode(words[1]))) {
                return signer;
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("has a damaged signature", e);
        }
        throw new IllegalArgumentException("was changed after it was signed");
    }
}
