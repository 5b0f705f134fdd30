package org.bowline.base.application;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.DisplayName;
import org.bowline.api.content.Digest;

/**
 * The content items, blobs and {@linkplain LayerPatch pieces} that a site has. Not thread-safe.
 *
 * <p>A receipt has the inventory as text: a line {@code item DIGEST} for each content item, {@code base NAME} for each
 * archive, {@code blob DIGEST} for each of the archive's blobs, and {@code piece HASH OFFSET} for each of the blob's
 * pieces.
 */
public final class Inventory {
    private final Set<Digest> items = new HashSet<>();
    private final Map<Digest, String> bases = new HashMap<>();
    private final Map<String, LayerPatch.Location> pieces = new HashMap<>();

    /** Writes the line of a content item. */
    public static void writeItem(Digest item, Appendable out) throws IOException {
        out.append("item " + item + "\n");
    }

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
     * Adds the lines of an inventory. The caller closes the reader.
     *
     * @throws IllegalArgumentException if a line is malformed
     */
    public void read(BufferedReader lines) throws IOException {
        String base = null;
        Digest blob = null;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ", 3);
            if (line.startsWith("base ")) {
                base = line.substring("base ".length());
            } else if (words[0].equals("item") && words.length == 2) {
                items.add(new Digest(words[1]));
            } else if (words[0].equals("blob") && words.length == 2 && base != null) {
                blob = new Digest(words[1]);
                bases.putIfAbsent(blob, base);
            } else if (words[0].equals("piece") && words.length == 3 && blob != null) {
                pieces.putIfAbsent(words[1], new LayerPatch.Location(blob, Long.parseLong(words[2])));
            } else {
                throw new IllegalArgumentException("its inventory has an unexpected line");
            }
        }
    }

    /** Adds everything in another inventory. */
    public void addAll(Inventory other) {
        items.addAll(other.items);
        other.bases.forEach(bases::putIfAbsent);
        other.pieces.forEach(pieces::putIfAbsent);
    }

    /** Keeps only what another site has too, so that one update suits both. */
    public void retainAll(Inventory other) {
        items.retainAll(other.items);
        bases.keySet().retainAll(other.bases.keySet());
        pieces.values().removeIf(location -> !bases.containsKey(location.layer()));
    }

    /** Adds a content item, but not its blobs. */
    public void addItem(Digest item) {
        items.add(item);
    }

    /** Returns whether the site has any blob. */
    public boolean hasBlobs() {
        return !bases.isEmpty();
    }

    /** Returns whether the site has a content item. */
    public boolean hasItem(Digest item) {
        return items.contains(item);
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
