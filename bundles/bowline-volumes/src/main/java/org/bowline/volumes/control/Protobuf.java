package org.bowline.volumes.control;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A protobuf message, as Kubernetes stores it in etcd. A path consists of field numbers, separated by dots, and selects
 * all values of repeated fields. Immutable.
 */
final class Protobuf {
    static final Protobuf EMPTY = new Protobuf(new byte[0]);

    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final int VARINT = 0;
    private static final int DELIMITED = 2;

    private final byte[] bytes;

    private Protobuf(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the envelope of a stored object. Its field 1 is the type, and 2 is the object. */
    static Protobuf decode(byte[] stored) throws IOException {
        if (!Arrays.equals(Arrays.copyOf(stored, MAGIC.length), MAGIC) || stored.length < MAGIC.length) {
            throw new IOException("An object in etcd is not stored as protobuf");
        }
        return new Protobuf(Arrays.copyOfRange(stored, MAGIC.length, stored.length));
    }

    /** The reverse of {@link #decode}. */
    byte[] encode() {
        return ByteBuffer.allocate(MAGIC.length + bytes.length)
                .put(MAGIC)
                .put(bytes)
                .array();
    }

    List<Protobuf> messages(String path) throws IOException {
        String[] steps = path.split("\\.", 2);
        int wanted = Integer.parseInt(steps[0]);
        List<Protobuf> found = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            long tag = readVarint(in);
            long length = readVarint(in);
            if ((tag & 7) == VARINT) {
                continue;
            }
            if ((tag & 7) != DELIMITED || length < 0 || length > in.remaining()) {
                throw malformed();
            }
            Protobuf value = new Protobuf(new byte[(int) length]);
            in.get(value.bytes);
            if ((tag >>> 3) == wanted) {
                found.addAll(steps.length == 1 ? List.of(value) : value.messages(steps[1]));
            }
        }
        return found;
    }

    List<String> strings(String path) throws IOException {
        return messages(path).stream()
                .map(value -> new String(value.bytes, StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns an empty string if the field is not set. */
    String string(String path) throws IOException {
        List<String> values = strings(path);
        return values.isEmpty() ? "" : values.get(values.size() - 1);
    }

    Map<String, String> map(String path) throws IOException {
        Map<String, String> entries = new HashMap<>();
        for (Protobuf entry : messages(path)) {
            entries.put(entry.string("1"), entry.string("2"));
        }
        return entries;
    }

    /** Appends a field. If it exists and is not repeated, readers merge the two messages. */
    Protobuf with(int field, Protobuf value) {
        return append((field << 3) | DELIMITED, value.bytes.length, value);
    }

    Protobuf with(int field, String value) {
        return with(field, new Protobuf(value.getBytes(StandardCharsets.UTF_8)));
    }

    Protobuf with(int field, long value) {
        return append((field << 3) | VARINT, value, EMPTY);
    }

    private Protobuf append(int tag, long number, Protobuf payload) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(bytes);
        writeVarint(out, tag);
        writeVarint(out, number);
        out.writeBytes(payload.bytes);
        return new Protobuf(out.toByteArray());
    }

    private static void writeVarint(ByteArrayOutputStream out, long value) {
        long rest = value;
        while ((rest >>> 7) != 0) {
            out.write(((int) rest) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    private static long readVarint(ByteBuffer in) throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private static IOException malformed() {
        return new IOException("An object in etcd is malformed");
    }
}
