package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenCodec;
import org.bowline.pairing.token.TokenIssuer;
import org.bowline.pairing.token.TokenIssuer.IssuedToken;
import org.bowline.pairing.token.TokenIssuer.State;
import org.junit.jupiter.api.Test;

class TokenIssuerTest {
    private static final HostId SELF = new HostId("abcdefghijklmnopqrstuvwxyz");
    private static final HostId OTHER = new HostId("bbcdefghijklmnopqrstuvwxyz");
    private static final long LIFE_NANOS = 120_000_000_000L;

    private final Lan.Time time = new Lan.Time();
    private final TokenIssuer tokens = new TokenIssuer(new TokenCodec(), time, time::nanos);

    @Test
    void aTokenIsValidForExactlyTwoMinutes() {
        IssuedToken issued = current();

        time.passNanos(LIFE_NANOS - 1);
        assertThat(current().text()).isEqualTo(issued.text());
        assertThat(tokens.remaining(issued)).isEqualTo(Duration.ofNanos(1));

        time.passNanos(1);
        assertThat(current().text()).isNotEqualTo(issued.text());
        assertThat(tokens.find(issued.token().id()).orElseThrow().state()).isEqualTo(State.EXPIRED);
    }

    @Test
    void aNewTokenIsIssuedImmediatelyAfterUseOrExpiry() {
        String first = current().text();
        tokens.use(current().token().id(), OTHER);
        String second = current().text();
        time.pass(120);
        String third = current().text();

        assertThat(List.of(first, second, third)).doesNotHaveDuplicates();
        assertThat(tokens.remaining(current())).isEqualTo(Duration.ofSeconds(120));
    }

    @Test
    void aWallClockThatJumpsForwardExpiresATokenEarly() {
        IssuedToken issued = current();

        time.setWall(119);
        assertThat(current().text()).isEqualTo(issued.text());
        time.setWall(1);

        assertThat(current().text()).isNotEqualTo(issued.text());
    }

    @Test
    void aWallClockThatJumpsBackNeverExtendsATokensLife() {
        IssuedToken issued = current();

        time.setWall(-7200);
        time.pass(119);
        assertThat(current().text()).isEqualTo(issued.text());
        time.pass(1);

        assertThat(current().text()).isNotEqualTo(issued.text());
    }

    @Test
    void aNearlyExpiredTokenIsRenewedForPastingButStaysValid() {
        IssuedToken first = current();
        time.pass(90);
        assertThat(toPaste().text()).isEqualTo(first.text());

        time.pass(1);
        IssuedToken fresh = toPaste();

        assertThat(tokens.remaining(fresh)).isEqualTo(Duration.ofSeconds(120));
        assertThat(List.of(current(), toPaste())).containsOnly(fresh);
        assertThat(tokens.find(first.token().id()).orElseThrow().state()).isEqualTo(State.LIVE);
        time.pass(28);
        assertThat(tokens.use(first.token().id(), OTHER)).isTrue();
        assertThat(current()).isEqualTo(fresh);
    }

    @Test
    void atMostTwoTokensAreValidAndStoppingInvalidatesBoth() {
        Set<String> ids = new HashSet<>();
        for (int second = 0; second < 600; second++) {
            ids.add(toPaste().token().id());
            assertThat(live(ids)).isBetween(1L, 2L);
            time.pass(1);
        }
        assertThat(ids).hasSize(7);
        time.pass(30); // the seventh token has 29 s left
        toPaste();

        tokens.stop();

        assertThat(live(ids)).isZero();
    }

    private long live(Set<String> ids) {
        return ids.stream()
                .flatMap(id -> tokens.find(id).stream())
                .filter(issued -> issued.state() == State.LIVE)
                .count();
    }

    @Test
    void aTokenIsUsedOnce() {
        String id = current().token().id();

        assertThat(tokens.use(id, OTHER)).isTrue();
        assertThat(tokens.use(id, OTHER)).isFalse();
        assertThat(tokens.use(id, SELF)).isFalse();
        assertThat(tokens.find(id).orElseThrow().usedBy()).contains(OTHER);
    }

    @Test
    void anExpiredTokenCannotBeUsed() {
        String id = current().token().id();

        time.pass(120);

        assertThat(tokens.use(id, OTHER)).isFalse();
    }

    @Test
    void anInvalidTokenIsRememberedForFifteenMinutes() {
        String id = current().token().id();
        tokens.use(id, OTHER);

        time.pass(15 * 60);
        assertThat(tokens.find(id)).isPresent();
        time.passNanos(1);

        assertThat(tokens.find(id)).isEqualTo(Optional.empty());
    }

    @Test
    void stoppingInvalidatesTheCurrentTokenImmediately() {
        String id = current().token().id();

        tokens.stop();

        assertThat(tokens.use(id, OTHER)).isFalse();
        assertThat(tokens.find(id).orElseThrow().state()).isEqualTo(State.STOPPED);
    }

    @Test
    void toStringDoesNotRevealTheToken() {
        IssuedToken issued = current();

        assertThat(issued.toString()).doesNotContain(issued.text());
    }

    @Test
    void aTokenWithAnOutdatedAddressOrGroupIsReplaced() {
        IssuedToken old = current();

        IssuedToken next = current("192.0.2.11", "abcdefghijklmnop");
        IssuedToken other = current("192.0.2.11", "ponmlkjihgfedcba");

        assertThat(next.token().addresses()).containsExactly("192.0.2.11");
        assertThat(other.token().group()).isEqualTo("ponmlkjihgfedcba");
        assertThat(tokens.find(old.token().id()).orElseThrow().state()).isEqualTo(State.REPLACED);
        assertThat(tokens.use(old.token().id(), OTHER)).isFalse();
        assertThat(current("192.0.2.11", "ponmlkjihgfedcba").text()).isEqualTo(other.text());
    }

    private IssuedToken current() {
        return current("192.0.2.10", "abcdefghijklmnop");
    }

    private IssuedToken current(String address, String group) {
        return tokens.current(() -> template(address, group));
    }

    private IssuedToken toPaste() {
        return tokens.toPaste(() -> template("192.0.2.10", "abcdefghijklmnop"));
    }

    private static PairingToken template(String address, String group) {
        return new PairingToken(List.of(address), Map.of("tls", 5082), group, "", SELF, new byte[0]);
    }
}
