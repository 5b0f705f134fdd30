package org.bowline.pairing.join;

import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Invitation;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.wire.EndpointDialler;
import org.bowline.pairing.wire.PairingChannel;
import org.bowline.pairing.wire.PairingMessages;
import org.bowline.pairing.wire.PasswordProof;

/** The joining host's side of an exchange with the leader that issued a token. Not thread-safe. */
public final class LinkClientChannel implements Closeable {
    /** The total timeout for connecting to all addresses in a token. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final PairingServices services;
    private final PairingToken token;
    private final Endpoint endpoint;
    private final PairingChannel stream;
    private final PasswordProof mac;

    private LinkClientChannel(PairingServices services, PairingToken token, Channel channel) throws IOException {
        this.services = services;
        this.token = token;
        this.endpoint = channel.remote();
        this.stream = new PairingChannel(channel);
        this.mac = new PasswordProof(token.group(), token.otp(), services.ownKey(), channel.peerKey());
    }

    /**
     * Tries each of the token's addresses in turn. The handshake verifies the pinned key before anything is sent.
     *
     * @throws RefusedException {@code LEADER_UNREACHABLE} or {@code WRONG_KEY}, with each address and its error
     */
    public static LinkClientChannel dial(PairingServices services, PairingToken token) throws IOException {
        return new LinkClientChannel(services, token, open(services, token));
    }

    /** Connects like {@link #dial}, but returns the raw channel without starting an exchange. */
    static Channel open(PairingServices services, PairingToken token) throws RefusedException {
        EndpointDialler dialler = new EndpointDialler(services, token.issuer());
        return dialler.open(token.endpoints(), CONNECT_TIMEOUT)
                .orElseThrow(() -> new RefusedException(
                        dialler.sawWrongKey() ? Refusal.WRONG_KEY : Refusal.LEADER_UNREACHABLE, dialler.errors()));
    }

    /** Returns the endpoint at which the leader was reached. */
    Endpoint endpoint() {
        return endpoint;
    }

    /** Proves possession of the token without consuming it. */
    public PairingMessages.Welcome hello(boolean preview) throws IOException {
        byte[] nonce = new byte[32];
        RANDOM.nextBytes(nonce);
        PairingMessages.Hello hello = new PairingMessages.Hello(
                token.id(),
                token.group(),
                nonce,
                services.host().facts(),
                services.host().bootId(),
                preview,
                token.isReusable() ? token.otp() : null);
        stream.send("hello", hello, mac);
        PairingMessages.Welcome welcome = receiveVerified("welcome", PairingMessages.Welcome.class);
        if (welcome.facts() == null || welcome.group() == null) {
            throw new IOException("the welcome message is missing the host facts or the group id");
        }
        return welcome;
    }

    /** Requests admission to the group. */
    public Invitation prove(Map<String, byte[]> offers) throws IOException {
        stream.send("prove", new PairingMessages.Prove(offers), mac);
        return receiveVerified("admitted", PairingMessages.Admitted.class).invitation();
    }

    /**
     * Tells the leader why this host is aborting the link. The leader may have found the same problem and already
     * disconnected.
     */
    void refuse(RefusedException refusal) {
        try {
            stream.refuse(refusal);
        } catch (IOException e) {
            refusal.addSuppressed(e);
        }
    }

    private <T> T receiveVerified(String kind, Class<T> type) throws IOException {
        PairingMessages.Envelope envelope = stream.receive(kind);
        if (!stream.verify(envelope, mac)) {
            throw new RefusedException(
                    Refusal.WRONG_KEY, "The host at " + endpoint + " does not know the one-time password");
        }
        return stream.body(envelope, type);
    }

    @Override
    public void close() {
        stream.close();
    }
}
