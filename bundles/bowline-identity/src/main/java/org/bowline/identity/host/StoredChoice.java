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
 * Something that was chosen while this host ran, and counts more than the operator's file: a line of text in
 * {@code data/identity}. Safe for use by any thread.
 */
final class StoredChoice {
    private final StateFile file;
    private final Consumer<String> check;
    private volatile String value; // empty: nothing was chosen

    /**
     * @param data the agent's data directory
     * @param name of the file
     * @param check throws an {@link IllegalArgumentException} if that cannot be chosen
     * @throws IOException if the disk fails; a damaged choice is forgotten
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
            throw new IOException("it ends in the middle");
        }
        check.accept(text.strip());
        return text.strip();
    }

    /** Empty if nothing was chosen. */
    String get() {
        return value;
    }

    /** All of these, the chosen one first if it is among them. */
    List<String> first(List<String> all) {
        return first(value, all);
    }

    static List<String> first(String one, List<String> all) {
        List<String> inOrder = new ArrayList<>(all);
        if (inOrder.remove(one)) {
            inOrder.add(0, one);
        }
        return inOrder;
    }

    /**
     * Takes another choice; an empty one ends it.
     *
     * @throws IOException if the disk fails; the old choice stays
     */
    synchronized void set(String next) throws IOException {
        check.accept(next);
        if (!next.equals(value)) {
            file.write((next + "\n").getBytes(StandardCharsets.UTF_8));
            value = next;
        }
    }
}
