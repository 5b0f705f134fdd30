package org.bowline.pairing.wire;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;

/**
 * Sends and receives {@link PairingMessages} on a channel: a length of four bytes, then an envelope as JSON. Remembers
 * the bodies of messages under a MAC, which form the transcript. One thread at a time.
 */
public final class PairingChannel implements Closeable {
    public static final String PROTOCOL = "pair/1";

    /** Bytes a message may have: an offer of 1 MiB and a few small ones, in base64. */
    static final int MAX_MESSAGE = 2 << 20;

    private static final int MAX_FIRST = 64 << 10;

    /** How long the other side may think: it may be waiting for the group's commit. */
    static final Duration PATIENCE = Duration.ofSeconds(12);

    /** What a stranger has for its whole first message. */
    private static final Duration FIRST = Duration.ofSeconds(10);

    private final Channel channel;
    private final List<byte[]> transcript = new ArrayList<>();

    public PairingChannel(Channel channel) throws IOException {
        this.channel = channel;
        channel.readTimeout(PATIENCE);
    }

    public Channel channel() {
        return channel;
    }

    /** Sends a message without a MAC. */
    public void send(String kind, Object body) throws IOException {
        write(new PairingMessages.Envelope(kind, Json.MAPPER.writeValueAsString(body), new byte[0]));
    }

    /** Sends a message with its MAC, and adds it to the transcript. */
    public void send(String kind, Object body, PasswordProof mac) throws IOException {
        String text = Json.MAPPER.writeValueAsString(body);
        transcript.add(text.getBytes(StandardCharsets.UTF_8));
        write(new PairingMessages.Envelope(kind, text, mac.of(kind, transcript)));
    }

    /** Refuses, and says why. */
    public void refuse(RefusedException why) throws IOException {
        send("refused", new PairingMessages.Refused(why.refusal().code(), why.detail()));
    }

    /** Receives the first message, for which a stranger is given less time and fewer bytes. */
    public PairingMessages.Envelope receiveFirst() throws IOException {
        InputStream hurried = new DeadlineInput(channel, FIRST);
        PairingMessages.Envelope first = receive(hurried, MAX_FIRST);
        channel.readTimeout(PATIENCE);
        return first;
    }

    /** Receives whatever comes. */
    public PairingMessages.Envelope receive() throws IOException {
        return receive(channel.input(), MAX_MESSAGE);
    }

    private PairingMessages.Envelope receive(InputStream from, int most) throws IOException {
        byte[] bytes = Frames.read(channel, from, most)
                .orElseThrow(() -> new EOFException("the other side closed the channel"));
        PairingMessages.Envelope envelope = Json.read(bytes, PairingMessages.Envelope.class);
        if (envelope.kind() == null || envelope.body() == null || envelope.mac() == null) {
            throw new IOException("pairing message without kind, body or MAC");
        }
        return envelope;
    }

    /** Receives a message of that kind; throws what the other side refuses with. */
    public PairingMessages.Envelope receive(String kind) throws IOException {
        PairingMessages.Envelope envelope = receive();
        if (envelope.kind().equals("refused")) {
            PairingMessages.Refused refused = body(envelope, PairingMessages.Refused.class);
            throw new RefusedException(
                    Refusal.ofCode(String.valueOf(refused.refusal())), String.valueOf(refused.detail()));
        }
        if (!envelope.kind().equals(kind)) {
            throw new IOException("expected " + kind + ", got " + envelope.kind());
        }
        return envelope;
    }

    /** Adds a received body to the transcript and checks its MAC over all of it. */
    public boolean proven(PairingMessages.Envelope envelope, PasswordProof mac) {
        transcript.add(envelope.body().getBytes(StandardCharsets.UTF_8));
        return mac.proves(envelope.mac(), envelope.kind(), transcript);
    }

    /** Reads a body. */
    public <T> T body(PairingMessages.Envelope envelope, Class<T> type) throws IOException {
        return Json.read(envelope.body().getBytes(StandardCharsets.UTF_8), type);
    }

    private void write(PairingMessages.Envelope envelope) throws IOException {
        byte[] bytes = Json.MAPPER.writeValueAsBytes(envelope);
        if (bytes.length > MAX_MESSAGE) {
            throw new IOException("pairing message of " + bytes.length + " bytes is too long");
        }
        Frames.send(channel, bytes);
    }

    @Override
    public void close() {
        channel.close();
    }
}
