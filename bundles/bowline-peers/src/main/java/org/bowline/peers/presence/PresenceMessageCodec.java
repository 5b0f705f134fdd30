package org.bowline.peers.presence;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.bowline.api.peers.Presence;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;

/**
 * Messages on the wire: four bytes of length, then JSON with values in base64. What a later release adds is ignored. A
 * message with values is compressed: its frame holds a zero byte, and then such a frame in the zlib format. Each is
 * compressed on its own, so that a leader does it once for all followers. Safe for use by any thread.
 */
final class PresenceMessageCodec {
    static final int MAX_KEYS = 32;
    static final int MAX_KEY = 64; // characters
    static final int MAX_BOOT = 128; // characters

    /** More than any group has: bounds what a faulty leader can make this host hold. */
    static final int MAX_HOSTS = 4096;

    private static final int MAX_FRAME = 1 << 20; // bytes, also after inflating
    private static final byte COMPRESSED = 0;

    /** A whole frame. */
    byte[] encode(PresenceMessage message) {
        try {
            byte[] frame = Frames.of(Json.bytes(message));
            return message.hosts().isEmpty() ? frame : Frames.of(deflate(frame));
        } catch (IOException e) {
            throw new IllegalStateException("a message is always JSON", e);
        }
    }

    private static byte[] deflate(byte[] frame) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(COMPRESSED);
        try (OutputStream out = new DeflaterOutputStream(body)) {
            out.write(frame);
        }
        return body.toByteArray();
    }

    private static byte[] inflate(Channel channel, byte[] body) throws IOException {
        if (body[0] != COMPRESSED) {
            return body;
        }
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(body, 1, body.length - 1))) {
            return Frames.read(channel, in, MAX_FRAME).orElseThrow(() -> new EOFException("frame is cut"));
        }
    }

    /**
     * Waits for the next message; empty at the end of the stream. A message over any limit ends the channel of its
     * sender: if it were passed on, it would end those of others.
     *
     * @param in the channel's input, or a stream that reads from it
     */
    Optional<PresenceMessage> read(Channel channel, InputStream in) throws IOException {
        Optional<byte[]> text = Frames.read(channel, in, MAX_FRAME);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        PresenceMessage message = Json.read(inflate(channel, text.get()), PresenceMessage.class);

        if (message.boot().isEmpty()) { // passed on, its entries would look like deltas
            throw new IOException("a message without a boot id");
        }
        atMost(MAX_BOOT, message.boot().length(), "characters of a boot id");
        atMost(MAX_HOSTS, message.hosts().size(), "hosts");
        atMost(MAX_HOSTS, message.fresh().size(), "hosts that were heard of");
        for (PresenceMessage.Entry entry : message.hosts()) {
            atMost(MAX_BOOT, entry.boot().length(), "characters of a boot id");
            check(entry.values());
        }
        for (PresenceMessage.Fresh fresh : message.fresh()) {
            atMost(MAX_BOOT, fresh.boot().length(), "characters of a boot id");
        }
        return Optional.of(message);
    }

    private static void check(Map<String, byte[]> values) throws IOException {
        atMost(MAX_KEYS, values.size(), "keys");
        for (Map.Entry<String, byte[]> value : values.entrySet()) {
            atMost(MAX_KEY, value.getKey().length(), "characters of a key");
            atMost(Presence.MAX_VALUE, value.getValue().length, "bytes of a value");
        }
    }

    static void atMost(int most, int there, String what) throws IOException {
        if (there > most) {
            throw new IOException(there + " " + what + ", expected at most " + most);
        }
    }
}
