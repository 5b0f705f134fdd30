package org.bowline.volumes.control;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A protobuf message, as Kubernetes stores it in etcd. A path consists of field numbers, separated by dots, and selects
 * all values of repeated fields. Immutable.
 */
final class Protobuf {
    static final Protobuf EMPTY = new Protobuf(ByteString.EMPTY);

    private static final ByteString MAGIC = ByteString.copyFromUtf8("k8s\0");

    private final ByteString bytes;

    private Protobuf(ByteString bytes) {
        this.bytes = bytes;
    }

    /** Returns the envelope of a stored object. Its field 1 is the type, and 2 is the object. */
    static Protobuf decode(byte[] stored) throws IOException {
        ByteString value = ByteString.copyFrom(stored);
        if (!value.startsWith(MAGIC)) {
            throw new IOException("An object in etcd is not stored as protobuf");
        }
        return new Protobuf(value.substring(MAGIC.size()));
    }

    /** The reverse of {@link #decode}. */
    byte[] encode() {
        return MAGIC.concat(bytes).toByteArray();
    }

    List<Protobuf> messages(String path) throws IOException {
        String[] steps = path.split("\\.", 2);
        Field field = parse().getField(Integer.parseInt(steps[0]));
        List<Protobuf> found = new ArrayList<>();
        for (ByteString encoded : field.getLengthDelimitedList()) {
            Protobuf value = new Protobuf(encoded);
            found.addAll(steps.length == 1 ? List.of(value) : value.messages(steps[1]));
        }
        return found;
    }

    List<String> strings(String path) throws IOException {
        return messages(path).stream().map(value -> value.bytes.toStringUtf8()).toList();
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
        return append(field, Field.newBuilder().addLengthDelimited(value.bytes).build());
    }

    Protobuf with(int field, String value) {
        return with(field, new Protobuf(ByteString.copyFromUtf8(value)));
    }

    Protobuf with(int field, long value) {
        return append(field, Field.newBuilder().addVarint(value).build());
    }

    private Protobuf append(int field, Field value) {
        UnknownFieldSet added =
                UnknownFieldSet.newBuilder().addField(field, value).build();
        return new Protobuf(bytes.concat(added.toByteString()));
    }

    private UnknownFieldSet parse() throws IOException {
        try {
            return UnknownFieldSet.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("An object in etcd is malformed", e);
        }
    }
}
