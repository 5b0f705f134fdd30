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
 * The addresses of a host, announced to all hosts on its network in one datagram:
 *
 * <pre>
 * length of the JSON: 2 bytes | {"host":"…","addresses":["…"]} | signature by the host's key
 * </pre>
 *
 * <p>There is no timestamp or sequence number. A replayed announcement only causes a failed connection, since the
 * responding host must authenticate with its key.
 *
 * @param addresses between 1 and {@value #MAX_ADDRESSES} addresses
 */
record LanAnnouncement(HostId host, List<InetAddress> addresses) {
    static final int MAX_ADDRESSES = 4;
    /** The maximum datagram size, enough for four IPv6 addresses and the longest signature. */
    static final int MAX_BYTES = 320;

    /** A prefix for the signed data, so that a signature made for one purpose cannot be used for another. */
    private static final byte[] PURPOSE = "Bowline: a host tells where it is\n".getBytes(StandardCharsets.US_ASCII);

    private record Content(HostId host, List<String> addresses) {}

    LanAnnouncement {
        addresses = List.copyOf(addresses);
    }

    /** Creates the signed datagram that announces this host. */
    static byte[] signed(Identity self, List<InetAddress> addresses) {
        List<String> first =
                addresses.stream().limit(MAX_ADDRESSES).map(IpLiteral::of).toList();
        byte[] json = Json.bytes(new Content(self.id(), first));
        byte[] signature = self.sign(withPurpose(json));
        return ByteBuffer.allocate(2 + json.length + signature.length)
                .putShort((short) json.length)
                .put(json)
                .put(signature)
                .array();
    }

    /**
     * Parses and verifies an untrusted datagram.
     *
     * @param desired looks up a host by id; returns empty to ignore the host without checking its signature
     * @return empty if the datagram is invalid or comes from an ignored host
     */
    static Optional<LanAnnouncement> read(ByteBuffer datagram, Function<HostId, Optional<TrustedHost>> desired) {
        if (datagram.remaining() > MAX_BYTES) {
            return Optional.empty();
        }
        try {
            byte[] json = new byte[datagram.getShort()];
            datagram.get(json);
            byte[] signature = new byte[datagram.remaining()];
            datagram.get(signature);
            Content content = Json.read(json, Content.class);
            Optional<TrustedHost> host = desired.apply(content.host());
            return host.isPresent() && content.host().hasSigned(host.get().key(), withPurpose(json), signature)
                    ? Optional.of(new LanAnnouncement(content.host(), addresses(content)))
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // anyone can send junk to this port, so do not log it
        }
    }

    private static List<InetAddress> addresses(Content content) {
        List<InetAddress> addresses = content.addresses().stream()
                .map(ip -> IpLiteral.parse(ip).orElseThrow())
                .toList();
        if (addresses.isEmpty()
                || addresses.size() > MAX_ADDRESSES
                || !addresses.stream().allMatch(LanAnnouncement::isDiallable)) {
            throw new IllegalArgumentException("invalid addresses in announcement: " + addresses);
        }
        return addresses;
    }

    /** Whether another host can be reached at the address. Link-local addresses need a zone, which is not stored. */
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
