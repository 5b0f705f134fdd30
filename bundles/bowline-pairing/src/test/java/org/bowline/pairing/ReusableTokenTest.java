package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Slice;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.TokenAuthority;
import org.bowline.api.plan.Approval;
import org.bowline.base.hash.Sha256;
import org.bowline.pairing.join.LinkClientChannel;
import org.bowline.pairing.state.PairingSliceValue;
import org.bowline.pairing.token.PairingToken;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReusableTokenTest extends TwoHosts {
    private static final byte[] SECRET = "secret".getBytes(StandardCharsets.US_ASCII);

    /** An authority whose tokens can each be used once. */
    private final class SingleUseTokens implements TokenAuthority {
        final Set<String> names = ConcurrentHashMap.newKeySet();
        final Slice<Boolean> used = a.group.slice("used", Boolean.class);

        @Override
        public boolean knows(String name, String secretHash) {
            return names.contains(name) && secretHash.equals(Sha256.hex(SECRET));
        }

        @Override
        public Use use(String name, String secretHash, boolean retry) throws RefusedException {
            if (!retry && used.get(name).isPresent()) {
                throw new RefusedException(Refusal.TOKEN_USED, name);
            }
            return new Use(Duration.ofHours(1), Commit.of(Actor.SYSTEM, used.put(name, true)));
        }
    }

    private SingleUseTokens tokens;

    @BeforeEach
    void lead() throws IOException {
        a.lead();
        tokens = new SingleUseTokens();
        tokens.names.addAll(List.of("rack", "other"));
        a.pairing().authority = tokens;
    }

    @Test
    void aLeaderWithoutAnAuthorityAcceptsOnlyPairingTokens() throws IOException {
        a.pairing().authority = null;

        assertThat(link(b, "rack").reason()).map(Reason::refusal).contains(Refusal.JOIN_TOKEN_REFUSED);
        assertThat(b.link(a.token()).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void retryingAnInterruptedLinkDoesNotCountAsASecondUse() throws IOException {
        admitWithoutConfirmation();

        assertThat(link(b, "rack").status()).isEqualTo(Status.COMPLETED);
        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> a.group.view().hasSingleMember());

        assertThat(link(b, "rack").reason()).map(Reason::refusal).contains(Refusal.TOKEN_USED);
    }

    @Test
    void anUnconfirmedHostCannotRetryAfterItIsUnlinked() throws IOException {
        admitWithoutConfirmation();
        a.pairing().authority = null; // simulates an update of its module

        a.pairing().unlink(b.id(), Approval.ANY, TestAgent.OPERATOR);

        a.pairing().authority = tokens;
        assertThat(link(b, "rack").reason()).map(Reason::refusal).contains(Refusal.TOKEN_USED);
    }

    @Test
    void theNextAdmissionRemovesTheUsesOfARevokedToken() throws IOException {
        Slice<PairingSliceValue> facts = a.group.slice(PairingSliceValue.SLICE, PairingSliceValue.class);
        admitWithoutConfirmation();
        assertThat(facts.all().keySet()).anyMatch(key -> key.contains("/rack/"));
        tokens.names.remove("rack");

        link(lan.host("c"), "other");

        assertThat(facts.all().keySet()).noneMatch(key -> key.contains("/rack/"));
    }

    private void admitWithoutConfirmation() throws IOException {
        PairingToken token =
                PairingToken.reusable("rack", SECRET, a.host.facts().endpoints().get(0), a.id());
        try (LinkClientChannel exchange = LinkClientChannel.dial(b.services(), token)) {
            exchange.hello(false);
            exchange.prove(Map.of());
        }
    }

    private LinkView.Operation link(TestAgent agent, String name) throws IOException {
        agent.pairing().link(name, SECRET, a.host.facts().endpoints().get(0), a.id(), TestAgent.OPERATOR);
        return agent.ended();
    }
}
