package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.TokenView;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a token lists first the address that the operator used to reach the leader. */
class TokenAddressTest {
    private static final List<String> ADDRESSES =
            List.of("127.0.0.1", "192.0.2.1", "2001:db8::1", "192.0.2.3", "192.0.2.4", "192.0.2.5");

    @TempDir
    Path data;

    private Lan lan;
    private TestAgent leader;

    @BeforeEach
    void aLeaderWithManyAddresses() throws IOException {
        lan = new Lan(data);
        leader = lan.hostAt("a", ADDRESSES);
        leader.lead();
    }

    @AfterEach
    void end() throws IOException {
        lan.close();
    }

    @Test
    void listsTheAddressThatTheOperatorUsedFirst() {
        assertThat(shown("192.0.2.1").addresses())
                .containsExactly("192.0.2.1", "127.0.0.1", "2001:db8::1", "192.0.2.3");
        assertThat(shown("2001:DB8:0::1").addresses())
                .startsWith("2001:db8::1", "127.0.0.1")
                .hasSize(4);
    }

    @Test
    void listsThatAddressFirstEvenIfItWouldNormallyBeOmitted() throws RefusedException {
        TokenView shown = shown("192.0.2.5");

        assertThat(shown.addresses()).containsExactly("192.0.2.5", "127.0.0.1", "192.0.2.1", "2001:db8::1");
        assertThat(shown.text()).hasSizeLessThanOrEqualTo(TokenCodec.MAX_LENGTH);
        assertThat(read(shown).addresses()).isEqualTo(shown.addresses());
    }

    @Test
    void ignoresAnAddressThatDoesNotBelongToTheLeader() {
        TokenView usual = leader.pairing().leader().token().orElseThrow();

        for (String other : List.of("192.0.2.99", "a", "localhost", "", "::1", "evil\"]")) {
            assertThat(shown(other).text()).as(other).isEqualTo(usual.text());
        }
    }

    @Test
    void theAddressOrderDoesNotChangeTheTokensIdentity() throws IOException {
        TokenView shown = shown("192.0.2.5");
        PairingToken usual = read(leader.pairing().leader().token().orElseThrow());

        assertThat(read(shown).id()).isEqualTo(usual.id());
        assertThat(read(shown).otp()).isEqualTo(usual.otp());
        assertThat(shown("192.0.2.5").text()).isEqualTo(shown.text());
        assertThat(lan.host("b").link(shown.text()).status()).isEqualTo(Status.COMPLETED);
        assertThat(read(shown("192.0.2.5")).id()).isNotEqualTo(usual.id());
    }

    @Test
    void aTokenFromAnotherHostWithTheSameKeyIsReportedAsACopy() throws RefusedException {
        PairingToken own = read(leader.pairing().leader().token().orElseThrow());
        PairingToken fromCopy =
                new PairingToken(List.of("192.0.2.99"), own.ports(), own.group(), "abcdefgh", own.issuer(), own.otp());
        String text = new TokenCodec().write(fromCopy);

        assertThatThrownBy(() -> leader.pairing().link(text, TestAgent.OPERATOR))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.detail()).contains("192.0.2.99", "copied", "link:new-identity"));
    }

    @Test
    void aHostRecognisesItsOwnTokenAfterAnAddressChange() throws RefusedException {
        PairingToken old = read(leader.pairing().leader().token().orElseThrow()).with(List.of("192.0.2.99"));
        String text = new TokenCodec().write(old);

        assertThatThrownBy(() -> leader.pairing().link(text, TestAgent.OPERATOR))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.detail()).endsWith("generated this token itself"));
    }

    private TokenView shown(String reachedAt) {
        return leader.pairing().leader(reachedAt).token().orElseThrow();
    }

    private static PairingToken read(TokenView shown) throws RefusedException {
        return new TokenCodec().read(shown.text());
    }
}
