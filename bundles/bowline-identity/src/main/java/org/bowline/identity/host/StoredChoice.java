package org.bowline.identity.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.bowline.base.file.StateFile;
import org.bowline.identity.IdentityFolder;

/**
 * A value that was chosen at runtime and overrides {@code bowline.yaml}. It is stored as a line of text in
 * {@code data/identity}. Thread-safe.
 */
final class StoredChoice {
    private final StateFile file;
    private final Consumer<String> check;
    private volatile String value; // empty if not set

    /**
     * @param data the agent's data directory
     * @param name the file name
     * @param check throws an {@link IllegalArgumentException} if a value is invalid
     * @throws IOException if a disk error occurs; a damaged file is ignored
     */
    StoredChoice(Path data, String name, Consumer<String> check) throws IOException {
        this.file = IdentityFolder.file(data, name);
        this.check = check;
        this.value = file.readOrSetAside(bytes -> parse(bytes, check)).orElse("");
    }

    static String parse(byte[] bytes, Consumer<String> check) throws IOException {
        String text = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
        if (!text.endsWith("\n")) {
            throw new IOException("the file is truncated");
        }
        check.accept(text.strip());
        return text.strip();
    }

    /** Returns the value, or an empty string if it is not set. */
    String get() {
        return value;
    }

    /** Returns the list with the stored value moved to the front, if the list contains it. */
    List<String> first(List<String> all) {
        return first(value, all);
    }

    static List<String> first(String preferred, List<String> all) {
        List<String> inOrder = new ArrayList<>(all);
        if (inOrder.remove(preferred)) {
            inOrder.add(0, preferred);
        }
        return inOrder;
    }

    /**
     * Stores a new value. An empty string clears it.
     *
     * @throws IOException if a disk error occurs; the value is then unchanged
     */
    synchronized void set(String next) throws IOException {
        check.accept(next);
        if (!next.equals(value)) {
            file.write((next + "\n").getBytes(StandardCharsets.UTF_8));
            value = next;
        }
    }
}
