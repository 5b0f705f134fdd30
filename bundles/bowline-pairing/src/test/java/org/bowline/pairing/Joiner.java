package org.bowline.pairing;

import java.io.IOException;
import org.bowline.api.RefusedException;
import org.bowline.pairing.join.LinkClientChannel;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenCodec;

/** Drives the joining side of the protocol manually, so that a test can stop halfway or send invalid data. */
final class Joiner {
    private Joiner() {}

    /** Uses the token to get the host admitted, but never confirms the link. */
    static void admittedOnly(TestAgent agent, String token) throws IOException {
        try (LinkClientChannel exchange = LinkClientChannel.dial(agent.services(), read(token))) {
            exchange.hello(false);
            exchange.prove(java.util.Map.of());
        }
    }

    /** Previews a link with the token, and throws if the leader refuses. */
    static void preview(TestAgent agent, PairingToken token) throws IOException {
        try (LinkClientChannel exchange = LinkClientChannel.dial(agent.services(), token)) {
            exchange.hello(true);
        }
    }

    static PairingToken read(String token) throws RefusedException {
        return new TokenCodec().read(token);
    }

    /** Returns the token with one bit of its one-time password flipped. */
    static PairingToken flipped(String text) throws RefusedException {
        PairingToken token = read(text);
        byte[] otp = token.otp().clone();
        otp[0] ^= 1;
        return new PairingToken(token.addresses(), token.ports(), token.group(), token.id(), token.issuer(), otp);
    }
}
