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

/** The joining side of an exchange with the leader that made a token. One thread at a time. */
public final class LinkClientChannel implements Closeable {
    /** How long all of a token's addresses are tried, together. */
    static final Duration DIALLING = Duration.ofSeconds(10);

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
     * Dials the token's addresses one after the other. The handshake checks the pin before anything is sent.
     *
     * @throws RefusedException {@code LEADER_UNREACHABLE} or {@code WRONG_KEY}, with each address and its error
     */
    public static LinkClientChannel dial(PairingServices services, PairingToken token) throws IOException {
        return new LinkClientChannel(services, token, open(services, token));
    }

    /** The same without an exchange: that the leader answers is all that matters. */
    static Channel open(PairingServices services, PairingToken token) throws RefusedException {
        EndpointDialler dialler = new EndpointDialler(services, token.issuer());
        return dialler.open(token.endpoints(), DIALLING)
                .orElseThrow(() -> new RefusedException(
                        dialler.metAnotherKey() ? Refusal.WRONG_KEY : Refusal.LEADER_UNREACHABLE, dialler.errors()));
    }

    /** Where the leader answered. */
    Endpoint endpoint() {
        return endpoint;
    }

    /** Proves the token; nothing is consumed. */
    public PairingMessages.Welcome hello(boolean looking) throws IOException {
        byte[] nonce = new byte[32];
        RANDOM.nextBytes(nonce);
        PairingMessages.Hello hello = new PairingMessages.Hello(
                token.id(),
                token.group(),
                nonce,
                services.host().facts(),
                looking,
                token.isReusable() ? token.otp() : null);
        stream.send("hello", hello, mac);
        PairingMessages.Welcome welcome = proven("welcome", PairingMessages.Welcome.class);
        if (welcome.facts() == null || welcome.group() == null) {
            throw new IOException("welcome without facts or group");
        }
        return welcome;
    }

    /** Asks to be admitted. */
    public Invitation prove(Map<String, byte[]> offers) throws IOException {
        stream.send("prove", new PairingMessages.Prove(offers), mac);
        return proven("admitted", PairingMessages.Admitted.class).invitation();
    }

    /** Tells the leader why this host does not go through with it; it may have failed the same rule and be gone. */
    void refuse(RefusedException why) {
        try {
            stream.refuse(why);
        } catch (IOException e) {
            why.addSuppressed(e);
        }
    }

    private <T> T proven(String kind, Class<T> type) throws IOException {
        PairingMessages.Envelope envelope = stream.receive(kind);
        if (!stream.proven(envelope, mac)) {
            throw new RefusedException(
                    Refusal.WRONG_KEY, "What answers at " + endpoint + " does not know the one-time password");
        }
        return stream.body(envelope, type);
    }

    @Override
    public void close() {
        stream.close();
    }
}
