package org.bowline.base.trust;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.archive.TarReader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;

/**
 * The signature of a Kubernetes bundle or a provider. It is an {@link Envelope} in the last member of the tar archive,
 * {@value #FILE}, and its payload has the SHA-256 hash of all preceding bytes. An archive without that member is
 * unsigned.
 */
public final class SignedArchive {
    /** The name of the last member. */
    public static final String FILE = "bowline-signature.json";

    private static final int MAX_ENVELOPE = 16 << 10; // bytes; sixteen signatures need 3 KiB

    private SignedArchive() {}

    /** Opens an archive at its first byte. */
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;
    }

    /** @param length the number of bytes before the signature or the end-of-archive marker */
    private record Layout(long length, Optional<Envelope> envelope) {}

    /** Returns the kind of an archive according to its first member, or empty if it cannot have such a signature. */
    public static Optional<CodeKind> kind(Source archive) throws IOException {
        try (InputStream in = archive.open()) {
            Optional<TarReader.Entry> first = new TarReader(in, ReleaseFormatException::new).nextEntry();
            return switch (first.map(TarReader.Entry::path).orElse("")) {
                case KubernetesManifest.FILE -> Optional.of(CodeKind.KUBERNETES);
                case "provider.yaml" -> Optional.of(CodeKind.PROVIDER);
                default -> Optional.empty();
            };
        } catch (ReleaseFormatException e) {
            return Optional.empty(); // not a tar archive
        }
    }

    /**
     * Returns the envelope, after checking that it describes the archive. Does not verify the signatures in it. Reads
     * all of a signed archive, but only the headers of an unsigned one.
     *
     * @throws ReleaseFormatException if the archive is damaged, or was changed after it was signed
     */
    public static Optional<Envelope> envelope(Source archive) throws IOException {
        Layout layout = layout(archive);
        if (layout.envelope().isPresent()) {
            requirePayload(layout.envelope().get(), copy(archive, layout, OutputStream.nullOutputStream()));
        }
        return layout.envelope();
    }

    /**
     * Writes a signed copy of an archive.
     *
     * @param signer adds a signature to the envelope
     * @param out the caller closes it, and discards it after an exception
     * @throws ReleaseFormatException like {@link #envelope}
     */
    public static void sign(Source archive, CodeKind kind, UnaryOperator<Envelope> signer, OutputStream out)
            throws IOException {
        Layout layout = layout(archive);
        byte[] payload = copy(archive, layout, out);
        Envelope envelope = layout.envelope().orElse(new Envelope(kind.payloadType(), payload, List.of()));
        requirePayload(envelope, payload);
        if (!envelope.payloadType().equals(kind.payloadType())) {
            throw new ReleaseFormatException("has a signature that was not made for " + kind.plural());
        }
        byte[] json = signer.apply(envelope).json();
        out.write(TarHeader.of(FILE, json.length));
        out.write(json);
        out.write(new byte[TarHeader.padding(json.length) + 2 * TarHeader.BLOCK]);
    }

    /** Copies the bytes that a signature covers, and returns the payload that describes them. */
    private static byte[] copy(Source archive, Layout layout, OutputStream out) throws IOException {
        try (InputStream in = archive.open()) {
            String hash = Sha256.copy(in, layout.length(), out);
            return ("{\"sha256\":\"" + hash + "\"}").getBytes(StandardCharsets.US_ASCII);
        }
    }

    private static void requirePayload(Envelope envelope, byte[] payload) throws ReleaseFormatException {
        if (!Arrays.equals(envelope.payload(), payload)) {
            throw new ReleaseFormatException("was changed after it was signed");
        }
    }

    private static Layout layout(Source archive) throws IOException {
        try (InputStream in = archive.open()) {
            TarReader tar = new TarReader(in, ReleaseFormatException::new);
            long length = 0;
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                TarReader.Entry entry = next.get();
                if (entry.path().equals(FILE)) {
                    return new Layout(length, Optional.of(readEnvelope(tar, entry, length)));
                }
                length = entry.offset() + entry.size() + TarHeader.padding(entry.size());
            }
            return new Layout(length, Optional.empty());
        }
    }

    /** Refuses extended headers and further members, because the signature would not cover them. */
    private static Envelope readEnvelope(TarReader tar, TarReader.Entry entry, long signedLength) throws IOException {
        boolean plainFile = entry.type() == TarReader.Type.FILE && entry.offset() == signedLength + TarHeader.BLOCK;
        if (!plainFile || entry.size() > MAX_ENVELOPE) {
            throw new ReleaseFormatException("has an invalid " + FILE);
        }
        byte[] json = tar.content().readNBytes(MAX_ENVELOPE);
        if (tar.next().isPresent()) {
            throw new ReleaseFormatException("has files that were added after it was signed");
        }
        try {
            return Envelope.parse(json);
        } catch (ReleaseFormatException e) { // its message is about releases
            throw new ReleaseFormatException("has a malformed " + FILE);
        }
    }
}
