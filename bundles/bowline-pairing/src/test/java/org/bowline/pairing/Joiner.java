package org.bowline.pairing;

import java.io.IOException;
import org.bowline.api.RefusedException;
import org.bowline.pairing.join.LinkClientChannel;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenCodec;

/** Speaks the joining side by hand, so that a test can stop half-way or lie. */
final class Joiner {
    private Joiner() {}

    /** Is admitted with that token, and never confirms. */
    static void admittedOnly(TestAgent agent, String token) throws IOException {
        try (LinkClientChannel exchange = LinkClientChannel.dial(agent.services(), read(token))) {
            exchange.hello(false);
            exchange.prove(java.util.Map.of());
        }
    }

    /** Says hello with that token; throws what it is refused with. */
    static void look(TestAgent agent, PairingToken token) throws IOException {
        try (LinkClientChannel exchange = LinkClientChannel.dial(agent.services(), token)) {
            exchange.hello(true);
        }
    }

    static PairingToken read(String token) throws RefusedException {
        return new TokenCodec().read(token);
    }

    /** The same token with one bit of its one-time password flipped. */
    static PairingToken flipped(String text) throws RefusedException {
        PairingToken token = read(text);
        byte[] otp = token.otp().clone();
        otp[0] ^= 1;
        return new PairingToken(token.addresses(), token.ports(), token.group(), token.id(), token.issuer(), otp);
    }
}
