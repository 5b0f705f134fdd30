package org.bowline.base.application;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.content.Digest;

/**
 * The blobs and {@linkplain LayerPatch pieces} that a site has. Not thread-safe.
 *
 * <p>An inventory file is text. After {@link #FIRST_LINE}, it has a line {@code base NAME} for each archive,
 * {@code blob DIGEST} for each of the archive's blobs, and {@code piece HASH OFFSET} for each of the blob's pieces. The
 * last line is {@code end}.
 */
public final class Inventory {
    /** The start of an inventory file. */
    public static final String FIRST_LINE = "bowline-inventory 1\n";

    /** The end of an inventory file. */
    public static final String LAST_LINE = "end\n";

    private final Map<Digest, String> bases = new HashMap<>();
    private final Map<String, LayerPatch.Location> pieces = new HashMap<>();

    /** Writes the line that precedes the blobs of an archive. */
    public static void writeBase(String name, Appendable out) throws IOException {
        out.append("base " + DisplayName.sanitise(name, 200) + "\n");
    }

    /** Writes the lines of a blob. The caller closes the content. */
    public static void writeBlob(Digest digest, InputStream content, Appendable out) throws IOException {
        out.append("blob " + digest + "\n");
        LayerPatch.pieces(content, (hash, offset, length) -> out.append("piece " + hash + " " + offset + "\n"));
    }

    /**
     * Adds an inventory file. The caller closes the reader.
     *
     * @throws IllegalArgumentException if the file is malformed or truncated
     */
    public void read(BufferedReader file) throws IOException {
        String base = null;
        Digest blob = null;
        boolean valid = FIRST_LINE.strip().equals(file.readLine());
        for (String line = file.readLine(); valid && line != null; line = file.readLine()) {
            String[] words = line.split(" ", 3);
            if (line.equals(LAST_LINE.strip())) {
                return;
            } else if (line.startsWith("base ")) {
                base = line.substring("base ".length());
            } else if (words[0].equals("blob") && words.length == 2 && base != null) {
                blob = new Digest(words[1]);
                bases.putIfAbsent(blob, base);
            } else if (words[0].equals("piece") && words.length == 3 && blob != null) {
                pieces.putIfAbsent(words[1], new LayerPatch.Location(blob, Long.parseLong(words[2])));
            } else {
                valid = false;
            }
        }
        throw new IllegalArgumentException(valid ? "its last line is missing" : "it has an unexpected line");
    }

    /** Adds a blob. The caller closes the content, which is empty if it is not available. */
    public void add(String base, Digest blob, InputStream content) throws IOException {
        bases.putIfAbsent(blob, base);
        LayerPatch.pieces(
                content, (hash, offset, length) -> pieces.putIfAbsent(hash, new LayerPatch.Location(blob, offset)));
    }

    /** Returns the name of the first archive that contains a blob. */
    public Optional<String> baseOf(Digest blob) {
        return Optional.ofNullable(bases.get(blob));
    }

    /** Returns the first location of each piece, by hash. */
    public Map<String, LayerPatch.Location> pieces() {
        return Collections.unmodifiableMap(pieces);
    }
}
