package org.bowline.transport.ssh;

import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.compression.BuiltinCompressions;
import org.apache.sshd.common.forward.DefaultForwarderFactory;
import org.apache.sshd.common.helpers.AbstractFactoryManager;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.kex.DHFactory;
import org.apache.sshd.common.kex.KeyExchangeFactory;
import org.apache.sshd.common.mac.BuiltinMacs;
import org.apache.sshd.common.random.JceRandomFactory;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.transport.Channel;

/**
 * Bowline's SSH configuration: identity keys on both sides, ML-KEM-768 with X25519 as the preferred key exchange,
 * AES-GCM, and no compression. The only channel type is direct-tcpip (RFC 4254, 7.2). Its target encodes the protocol
 * and is never resolved: for example, host {@code feed.bowline} and port 1 mean {@code feed/1}.
 *
 * <p>MINA uses Bouncy Castle only for ML-KEM. It is not used as a security provider, because it would then be
 * registered for the whole process, and its AES implementation is ten times slower than the platform's.
 */
final class SshProfile {
    /** The software name that both sides announce. */
    static final String SOFTWARE = "Bowline";

    /** The channel type. */
    static final String CHANNEL = "direct-tcpip";

    /** The number of unread bytes that a peer may have outstanding. They are buffered in memory. */
    static final long WINDOW = 512 << 10;

    /** The window for a peer that is not a member. */
    static final long STRANGER_WINDOW = 64 << 10;

    /** The packet size in bytes. Each packet is encrypted in a single call to the cipher. */
    static final long PACKET = 32 << 10;

    /** The rekeying limit recommended by RFC 4253, section 9. */
    static final long BYTES_PER_KEY = 1 << 30;

    private static final String DOMAIN = ".bowline";

    private static final List<DHFactory> KEY_EXCHANGES =
            List.of(BuiltinDHFactories.mlkem768x25519, BuiltinDHFactories.curve25519, BuiltinDHFactories.ecdhp256);

    private final KeyPair key;
    private final HostId self;
    private final long bytesPerKey;

    SshProfile(Identity identity, long bytesPerKey) {
        SecurityUtils.setAPrioriDisabledProvider(SecurityUtils.BOUNCY_CASTLE, true);
        key = new KeyPair(identity.certificate().getPublicKey(), identity.privateKey());
        self = identity.id();
        this.bytesPerKey = bytesPerKey;
    }

    KeyPair key() {
        return key;
    }

    HostId self() {
        return self;
    }

    /**
     * Applies this profile to a client or server.
     *
     * @param exchange creates the key exchange for that side
     */
    void applyTo(AbstractFactoryManager side, Function<DHFactory, KeyExchangeFactory> exchange) {
        side.setKeyExchangeFactories(NamedFactory.setUpTransformedFactories(false, KEY_EXCHANGES, exchange));
        side.setSignatureFactories(List.of(KeyCapturingSignature.FACTORY));
        side.setCipherFactories(List.of(BuiltinCiphers.aes256gcm, BuiltinCiphers.aes128gcm));
        side.setMacFactories(List.of(BuiltinMacs.hmacsha256etm)); // AES-GCM needs no separate MAC
        side.setCompressionFactories(List.of(BuiltinCompressions.none));
        side.setRandomFactory(JceRandomFactory.INSTANCE);
        side.setGlobalRequestHandlers(List.of());
        side.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        side.setForwarderFactory(DefaultForwarderFactory.INSTANCE);
        CoreModuleProperties.WINDOW_SIZE.set(side, WINDOW);
        CoreModuleProperties.MAX_PACKET_SIZE.set(side, PACKET);
        CoreModuleProperties.REKEY_BYTES_LIMIT.set(side, bytesPerKey);
        CoreModuleProperties.AUTH_TIMEOUT.set(
                side, Duration.ZERO); // ConnectionDeadlines enforces this with a monotonic clock
        CoreModuleProperties.IDLE_TIMEOUT.set(side, Duration.ZERO);
        CoreModuleProperties.NIO2_READ_TIMEOUT.set(side, Duration.ZERO);
        CoreModuleProperties.TCP_NODELAY.set(side, true);
    }

    /** Returns the target host name that encodes a protocol. */
    static String targetHost(String protocol) {
        return protocol.substring(0, protocol.indexOf('/')) + DOMAIN;
    }

    /** Returns the target port that encodes a protocol's version. */
    static int targetPort(String protocol) {
        return Integer.parseInt(protocol.substring(protocol.indexOf('/') + 1));
    }

    /** Returns the protocol that a target encodes, or empty if the target is invalid. */
    static Optional<String> protocol(String host, long port) {
        return host.endsWith(DOMAIN)
                ? Optional.of(host.substring(0, host.length() - DOMAIN.length()) + "/" + port)
                        .filter(Channel::isProtocol)
                : Optional.empty();
    }

    /** Refuses a peer that does not support strict key exchange, which is required to prevent the Terrapin attack. */
    static void requireStrict(boolean strictKex) throws SshException {
        if (!strictKex) {
            throw new SshException(
                    SshConstants.SSH2_DISCONNECT_KEY_EXCHANGE_FAILED, "the peer does not support strict key exchange");
        }
    }
}
