package org.bowline.peers;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.TrustedHost;
import org.bowline.base.json.Json;

/**
 * The addresses of a host, announced to all hosts of its network in one datagram:
 *
 * <pre>
 * length of the JSON: 2 bytes | {"host":"…","addresses":["…"]} | signature by the host's key
 * </pre>
 *
 * <p>It has neither time nor number: who sends an old one again only makes others dial without success, since a host
 * that answers has to prove its key.
 *
 * @param addresses 1 to {@value #MOST_ADDRESSES}
 */
record LanAnnouncement(HostId host, List<InetAddress> addresses) {
    static final int MOST_ADDRESSES = 4;
    /** Bytes of a datagram: more than four IPv6 addresses and the longest signature take. */
    static final int MOST_BYTES = 320;

    /** Signed with the JSON, so that no signature for another purpose is valid here, nor this one there. */
    private static final byte[] PURPOSE = "Bowline: a host tells where it is\n".getBytes(StandardCharsets.US_ASCII);

    private record Content(HostId host, List<String> addresses) {}

    LanAnnouncement {
        addresses = List.copyOf(addresses);
    }

    /** The datagram that announces this host. */
    static byte[] signed(Identity self, List<InetAddress> addresses) {
        List<String> first =
                addresses.stream().limit(MOST_ADDRESSES).map(IpLiteral::of).toList();
        byte[] json = Json.bytes(new Content(self.id(), first));
        byte[] signature = self.sign(withPurpose(json));
        return ByteBuffer.allocate(2 + json.length + signature.length)
                .putShort((short) json.length)
                .put(json)
                .put(signature)
                .array();
    }

    /**
     * Reads a datagram that may have come from anybody.
     *
     * @param wanted the host of that id; empty for hosts that are not looked for, whose signature is not even checked
     * @return empty if it is none, or not from one of those
     */
    static Optional<LanAnnouncement> read(ByteBuffer datagram, Function<HostId, Optional<TrustedHost>> wanted) {
        if (datagram.remaining() > MOST_BYTES) {
            return Optional.empty();
        }
        try {
            byte[] json = new byte[datagram.getShort()];
            datagram.get(json);
            byte[] signature = new byte[datagram.remaining()];
            datagram.get(signature);
            Content content = Json.MAPPER.readValue(json, Content.class);
            Optional<TrustedHost> host = wanted.apply(content.host());
            return host.isPresent() && content.host().hasSigned(host.get().key(), withPurpose(json), signature)
                    ? Optional.of(new LanAnnouncement(content.host(), addresses(content)))
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // anybody may send anything: it is not even worth a log line
        }
    }

    private static List<InetAddress> addresses(Content content) {
        List<InetAddress> addresses = content.addresses().stream()
                .map(ip -> IpLiteral.parse(ip).orElseThrow())
                .toList();
        if (addresses.isEmpty()
                || addresses.size() > MOST_ADDRESSES
                || !addresses.stream().allMatch(LanAnnouncement::isDiallable)) {
            throw new IllegalArgumentException("nobody is dialled at " + addresses);
        }
        return addresses;
    }

    /** Whether another host may be there: link-local addresses need a zone, which nobody stores. */
    static boolean isDiallable(InetAddress address) {
        return IpLiteral.isUnicast(address) && !address.isLoopbackAddress() && !address.isLinkLocalAddress();
    }

    private static byte[] withPurpose(byte[] json) {
        return ByteBuffer.allocate(PURPOSE.length + json.length)
                .put(PURPOSE)
                .put(json)
                .array();
    }
}
