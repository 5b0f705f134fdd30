package org.bowline.base.release;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bowline.base.json.Json;
import org.bowline.base.json.StrictJson;

/**
 * A DSSE version 1 envelope that describes a release, an application, a site, a Kubernetes bundle or a provider. A
 * signature covers the payload type, so it is never valid for another type.
 *
 * @param payloadType one of the types that this class declares
 * @param payload the signed bytes of the manifest
 * @param signatures the signatures; empty if the manifest is unsigned
 */
public record Envelope(String payloadType, byte[] payload, List<Signature> signatures) {
    /** The payload type of a release manifest. */
    public static final String TYPE = "application/vnd.bowline.release.v1+json";
    /** The payload type of an application's manifest. */
    public static final String APPLICATION_TYPE = "application/vnd.bowline.application.v1+json";
    /** The payload type of a Kubernetes bundle's digest. */
    public static final String KUBERNETES_TYPE = "application/vnd.bowline.kubernetes.v1+json";

    /** The payload type of a provider's digest. */
    public static final String PROVIDER_TYPE = "application/vnd.bowline.provider.v1+json";

    /** The payload type of a site package's manifest. */
    public static final String SITE_TYPE = "application/vnd.bowline.site.v1+json";

    /** The maximum size of the envelope's JSON in bytes. */
    public static final int MAX_SIZE = ReleaseJson.MAX_SIZE;

    private static final int MAX_SIGNATURES = 16;

    public Envelope {
        if (!List.of(TYPE, APPLICATION_TYPE, KUBERNETES_TYPE, PROVIDER_TYPE, SITE_TYPE)
                .contains(payloadType)) {
            throw new IllegalArgumentException("the envelope's payloadType is unknown");
        }
        signatures = List.copyOf(signatures);
        if (signatures.size() > MAX_SIGNATURES) {
            throw new IllegalArgumentException(
                    "the envelope has " + signatures.size() + " signatures, expected at most " + MAX_SIGNATURES);
        }
    }

    /** Creates the envelope of a release. */
    public Envelope(byte[] payload, List<Signature> signatures) {
        this(TYPE, payload, signatures);
    }

    /**
     * One signature.
     *
     * @param keyid the id of the key that the signature claims to be from
     * @param sig the signature of {@link #toSign}
     */
    public record Signature(String keyid, byte[] sig) {
        public Signature {
            if (!keyid.matches("[0-9a-f]{64}")) {
                throw new IllegalArgumentException("a signature's keyid is not a hex-encoded SHA-256 hash");
            }
        }
    }

    /** @throws ReleaseFormatException if the JSON is not a valid envelope */
    public static Envelope parse(byte[] json) throws ReleaseFormatException {
        return ReleaseJson.read(json, Envelope.class);
    }

    /** Returns the content of the file {@link ReleaseReader#ENVELOPE}. */
    public byte[] json() {
        return ReleaseJson.write(this);
    }

    /** Parses the manifest of a release. Do not trust it until a publisher's signature has been verified. */
    public ReleaseManifest manifest() throws ReleaseFormatException {
        if (!payloadType.equals(TYPE)) {
            throw new ReleaseFormatException("is not a release: its payloadType is " + payloadType);
        }
        return ReleaseManifest.parse(payload);
    }

    /**
     * Parses a JSON payload. Do not trust it until a publisher's signature has been verified.
     *
     * @throws IOException if the envelope has another payload type, or the payload is invalid
     */
    public <T> T decode(String expectedType, Class<T> type) throws IOException {
        if (!payloadType.equals(expectedType)) {
            throw new IOException("The envelope contains " + payloadType + ", expected " + expectedType);
        }
        T document = Json.checked(() -> StrictJson.MAPPER.readValue(payload, type));
        if (document == null) {
            throw new IOException("The envelope's payload is null");
        }
        return document;
    }

    /** Returns the ids of the keys that the envelope claims to be signed with. */
    public List<String> keys() {
        return signatures.stream().map(Signature::keyid).distinct().toList();
    }

    /** Returns whether the envelope has at least one signature for the given key, and all such signatures are valid. */
    public boolean signedBy(PublisherKey key) {
        List<Signature> matching = signatures.stream()
                .filter(signature -> signature.keyid().equals(key.id()))
                .toList();
        return !matching.isEmpty() && matching.stream().allMatch(signature -> key.verify(toSign(), signature.sig()));
    }

    /** Returns the bytes that a publisher signs. */
    public byte[] toSign() {
        return preAuthenticationEncoding(payloadType, payload);
    }

    /** Returns DSSE's pre-authentication encoding: the type and the payload, each preceded by its length. */
    static byte[] preAuthenticationEncoding(String type, byte[] payload) {
        byte[] head =
                ("DSSEv1 " + type.length() + " " + type + " " + payload.length + " ").getBytes(StandardCharsets.UTF_8);
        byte[] all = new byte[head.length + payload.length];
        System.arraycopy(head, 0, all, 0, head.length);
        System.arraycopy(payload, 0, all, head.length, payload.length);
        return all;
    }
}
