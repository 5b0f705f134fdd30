package org.bowline.base.application;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.bowline.api.content.Digest;
import org.bowline.base.archive.BoundedGzipInputStream;
import org.bowline.base.archive.TarReader;
import org.bowline.base.hash.Sha256;
import org.bowline.base.io.BulkInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds an uncompressed layer from a patch and from layers that the site has. Not thread-safe.
 *
 * <p>A patch is a gzip stream of operations. Each begins with a type byte and a 32-bit length. A literal continues with
 * its bytes, and a copy with the 32-byte hash of the source layer and a 64-bit offset.
 *
 * <p>The packer has only an inventory of the site, so it finds common data by the hashes of <em>pieces</em>: the
 * content of each file in a layer, cut into blocks of 256 KiB. A piece is therefore independent of the file's name,
 * timestamp and position.
 */
public final class LayerPatch extends BulkInputStream {
    private static final int MIN_PIECE = 4 << 10; // bytes; smaller data is not worth a line in the inventory
    private static final int MAX_PIECE = 256 << 10;
    private static final int MAX_SKIP = 1 << 20; // bytes; reading past more is slower than reopening the source
    private static final int MAX_RATIO = 1100; // the limit of deflate; the caller limits the size of the result
    private static final int HASH_DIGITS = 32; // a collision is harmless, because the result is verified
    private static final int LITERAL = 0;
    private static final int COPY = 1;

    private final InputStream patch;
    private final Sources sources;
    private @Nullable DataInputStream operations;
    private InputStream source = InputStream.nullInputStream();
    private @Nullable Digest sourceLayer;
    private long sourcePosition;
    private InputStream current = source; // supplies the bytes of the current operation
    private int remaining;

    /** Opens the layers that a patch copies from. */
    public interface Sources {
        /** Returns a layer's content from an offset. The caller closes the stream. */
        InputStream open(Digest layer, long offset) throws IOException;
    }

    /** Receives the pieces of a layer in order. Offsets and lengths are in bytes. */
    public interface Pieces {
        void accept(String hash, long offset, int length) throws IOException;
    }

    /** Where the site has a piece. */
    public record Location(Digest layer, long offset) {}

    /** @param patch the patch, which is not closed */
    public LayerPatch(InputStream patch, Sources sources) {
        this.patch = patch;
        this.sources = sources;
    }

    /** Lists the pieces of a blob, up to the point where it stops being a tar archive. The caller closes the stream. */
    public static void pieces(InputStream blob, Pieces pieces) throws IOException {
        TarReader tar = new TarReader(new BufferedInputStream(blob), NotATar::new);
        try {
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                for (long at = 0; next.get().size() - at >= MIN_PIECE; at += MAX_PIECE) {
                    byte[] piece = tar.content().readNBytes(MAX_PIECE);
                    pieces.accept(
                            Sha256.hex(piece).substring(0, HASH_DIGITS),
                            next.get().offset() + at,
                            piece.length);
                }
            }
        } catch (NotATar e) {
            return; // manifests and compressed layers have no pieces
        }
    }

    private static final class NotATar extends IOException {
        private static final long serialVersionUID = 1;

        NotATar(String problem) {
            super(problem);
        }
    }

    /**
     * Writes the patch for a layer, and closes the stream.
     *
     * @param known the site's pieces by hash
     * @return the layers that the patch copies from
     */
    public static Set<Digest> write(Path layer, Map<String, Location> known, OutputStream patch) throws IOException {
        Set<Digest> used = new HashSet<>();
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(patch, 64 << 10));
                InputStream in = Files.newInputStream(layer);
                RandomAccessFile unwritten = new RandomAccessFile(layer.toFile(), "r")) {
            pieces(in, (hash, offset, length) -> {
                Location location = known.get(hash);
                if (location != null) {
                    writeLiterals(unwritten, offset, out);
                    out.writeByte(COPY);
                    out.writeInt(length);
                    out.write(HexFormat.of().parseHex(location.layer().hex()));
                    out.writeLong(location.offset());
                    unwritten.seek(offset + length);
                    used.add(location.layer());
                }
            });
            writeLiterals(unwritten, unwritten.length(), out);
        }
        return used;
    }

    private static void writeLiterals(RandomAccessFile from, long end, DataOutputStream out) throws IOException {
        while (from.getFilePointer() < end) {
            byte[] bytes = new byte[(int) Math.min(MAX_PIECE, end - from.getFilePointer())];
            from.readFully(bytes);
            out.writeByte(LITERAL);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    /** @throws PackageException if the patch is malformed; the caller must still verify the result */
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            if (remaining == 0 && !nextOperation()) {
                return -1;
            }
            int read = current.read(buffer, offset, Math.min(length, remaining));
            if (read < 0) {
                throw invalid();
            }
            remaining -= read;
            return read;
        } catch (EOFException | ZipException e) {
            throw (IOException) invalid().initCause(e);
        }
    }

    private boolean nextOperation() throws IOException {
        if (operations == null) {
            operations = new DataInputStream(new BoundedGzipInputStream(patch, MAX_RATIO));
        }
        int type = operations.read();
        if (type < 0) {
            return false;
        }
        remaining = operations.readInt();
        if (type > COPY || remaining < (type == COPY ? MIN_PIECE : 1)) {
            throw invalid();
        }
        current = type == COPY ? seek(operations) : operations;
        return true;
    }

    private InputStream seek(DataInputStream copy) throws IOException {
        byte[] hash = new byte[32];
        copy.readFully(hash);
        Digest layer = new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
        long offset = copy.readLong();
        if (offset < 0) {
            throw invalid();
        }
        if (layer.equals(sourceLayer) && offset >= sourcePosition && offset - sourcePosition <= MAX_SKIP) {
            source.skipNBytes(offset - sourcePosition);
        } else {
            source.close();
            source = sources.open(layer, offset);
            sourceLayer = layer;
        }
        sourcePosition = offset + remaining;
        return source;
    }

    private static PackageException invalid() {
        return new PackageException(PackageException.Problem.CORRUPT, "contains an invalid patch");
    }

    @Override
    public void close() throws IOException {
        try (InputStream inflater = operations) {
            source.close();
        }
    }
}
