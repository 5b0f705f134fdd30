package org.bowline.base.release;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A DSSE version 1 envelope around a manifest.
 *
 * @param payloadType {@link #TYPE}
 * @param payload the manifest's bytes, which are what is signed
 * @param signatures none as long as nobody signed
 */
public record Envelope(String payloadType, byte[] payload, List<Signed> signatures) {
    /** The type of a manifest. */
    public static final String TYPE = "application/vnd.bowline.release.v1+json";
    /** Bytes of JSON. */
    public static final int LARGEST = ReleaseJson.LONGEST;

    private static final int MOST_SIGNATURES = 16;

    public Envelope {
        if (!payloadType.equals(TYPE)) {
            throw new IllegalArgumentException("the envelope's payloadType is not " + TYPE);
        }
        signatures = List.copyOf(signatures);
        if (signatures.size() > MOST_SIGNATURES) {
            throw new IllegalArgumentException(
                    "the envelope has " + signatures.size() + " signatures, expected at most " + MOST_SIGNATURES);
        }
    }

    public Envelope(byte[] payload, List<Signed> signatures) {
        this(TYPE, payload, signatures);
    }

    /**
     * One signature.
     *
     * @param keyid id of the key that it claims to be made with
     * @param sig over {@link #toSign}
     */
    public record Signed(String keyid, byte[] sig) {
        public Signed {
            if (!keyid.matches("[0-9a-f]{64}")) {
                throw new IllegalArgumentException("a keyid is not a hex-encoded SHA-256 hash");
            }
        }
    }

    /** @throws ReleaseFormatException if it is no envelope */
    public static Envelope parse(byte[] json) throws ReleaseFormatException {
        return ReleaseJson.read(json, Envelope.class);
    }

    /** The bytes of the file {@link ReleaseReader#ENVELOPE}. */
    public byte[] json() {
        return ReleaseJson.write(this);
    }

    /** What it holds; believe it only once a publisher's signature was verified. */
    public ReleaseManifest manifest() throws ReleaseFormatException {
        return ReleaseManifest.parse(payload);
    }

    /** Ids of the keys that it claims to be signed with. */
    public List<String> keys() {
        return signatures.stream().map(Signed::keyid).distinct().toList();
    }

    /** Whether all signatures that claim to be of that key are, and there is one. */
    public boolean signedBy(PublisherKey key) {
        List<Signed> own =
                signatures.stream().filter(one -> one.keyid().equals(key.id())).toList();
        return !own.isEmpty() && own.stream().allMatch(one -> key.signed(toSign(), one.sig()));
    }

    /** What is signed. */
    public byte[] toSign() {
        return authenticated(payloadType, payload);
    }

    /** DSSE's pre-authentication encoding: the type and the payload, each with its length before it. */
    static byte[] authenticated(String type, byte[] payload) {
        byte[] head =
                ("DSSEv1 " + type.length() + " " + type + " " + payload.length + " ").getBytes(StandardCharsets.UTF_8);
        byte[] all = new byte[head.length + payload.length];
        System.arraycopy(head, 0, all, 0, head.length);
        System.arraycopy(payload, 0, all, head.length, payload.length);
        return all;
    }
}
