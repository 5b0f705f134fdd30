package org.bowline.base.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.hash.Sha256;

/**
 * Reads a release file in a single pass. The only archive metadata that is trusted is the size of the first member.
 * Every byte after that member is verified against the manifest.
 */
public final class ReleaseReader {
    /** The name of the first member, which contains the signed envelope. */
    public static final String ENVELOPE = "bowline-release.json";

    private final InputStream in;

    /** @param in the release, positioned at its first byte; the caller closes it */
    public ReleaseReader(InputStream in) {
        this.in = in;
    }

    /** Returns whether a file that starts with the given block appears to be a release. */
    public static boolean looksLikeRelease(byte[] firstBlock) {
        return firstBlock.length == TarHeader.BLOCK
                && Arrays.equals(
                        firstBlock, 0, TarHeader.NAME_LENGTH, TarHeader.of(ENVELOPE, 0), 0, TarHeader.NAME_LENGTH);
    }

    /** Reads the envelope, which is the first member. */
    public Envelope envelope() throws IOException {
        byte[] header = in.readNBytes(TarHeader.BLOCK);
        long size = header.length < TarHeader.BLOCK ? -1 : new TarHeader(header).size();
        if (size < 0 || size > Envelope.MAX_SIZE || !Arrays.equals(header, TarHeader.of(ENVELOPE, size))) {
            throw new ReleaseFormatException("is not a release: it does not begin with " + ENVELOPE);
        }
        byte[] json = in.readNBytes((int) size);
        if (json.length < size) {
            throw new ReleaseFormatException("is truncated");
        }
        requireZeros(TarHeader.padding(size));
        return Envelope.parse(json);
    }

    /** Receives the files of a release. */
    @FunctionalInterface
    public interface Target {
        /** Returns the stream that the file is written to. The reader closes it. */
        OutputStream open(ReleaseManifest.Entry file) throws IOException;
    }

    /**
     * Reads and verifies everything after the first member.
     *
     * @param target receives the files, which must not be trusted if this method throws
     * @throws ReleaseFormatException if any byte does not match the manifest
     */
    public void files(ReleaseManifest manifest, Target target) throws IOException {
        for (ReleaseManifest.Entry file : manifest.files()) {
            byte[] header = in.readNBytes(TarHeader.BLOCK);
            if (header.length < TarHeader.BLOCK) {
                throw new ReleaseFormatException("is truncated");
            }
            if (!Arrays.equals(header, TarHeader.of(file.path(), file.size()))) {
                throw new ReleaseFormatException("was tampered with: " + file.path() + " has an unexpected tar header");
            }
            copy(file, target);
            requireZeros(TarHeader.padding(file.size()));
        }
        requireZeros(2 * TarHeader.BLOCK);
        if (in.read() >= 0) {
            throw new ReleaseFormatException("was tampered with: there is trailing data after the archive");
        }
    }

    private void copy(ReleaseManifest.Entry file, Target target) throws IOException {
        String hash;
        try (OutputStream out = target.open(file)) {
            hash = Sha256.copy(in, file.size(), out);
        }
        if (!hash.equals(file.sha256())) {
            throw new ReleaseFormatException(
                    in.available() == 0 && in.read() < 0
                            ? "is truncated"
                            : "was tampered with: " + file.path() + " does not match its signed digest");
        }
    }

    private void requireZeros(int count) throws IOException {
        byte[] zeros = in.readNBytes(count);
        if (zeros.length < count) {
            throw new ReleaseFormatException("is truncated");
        }
        if (!Arrays.equals(zeros, new byte[count])) {
            throw new ReleaseFormatException("was tampered with: the padding between files contains non-zero bytes");
        }
    }
}
