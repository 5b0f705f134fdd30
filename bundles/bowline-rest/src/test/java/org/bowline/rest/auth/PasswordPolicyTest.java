package org.bowline.rest.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordPolicyTest {
    private static final String USER = "Xiadani.Okonjo";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x7Kq2mPz9vL",
                "password1234",
                "P@ssw0rd1234!",
                "Summer2026!!",
                "aaaaaaaaaaaaaaaa",
                "abcdefghijklmn",
                "123456789012",
                "1qaz2wsx3edc",
                "Bowline2026!",
                "Bowline-Okonjo-1234",
                "ｐａｓｓｗｏｒｄ１２３４",
                "xiadani.okonjo",
                "OkonjoXiadani1"
            })
    void refusesShortOrGuessablePasswords(String password) {
        assertThatThrownBy(() -> PasswordPolicy.check(password.toCharArray(), USER))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.PASSWORD_WEAK))
                .hasMessageNotContaining(password);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x7Kq2mPz9vLw", "gravel tulip harbour ink", "Möwe über dem Kran", "海は広いな大きいな月が昇るし"})
    void acceptsRandomCharactersAndPassphrases(String password) {
        assertThatCode(() -> PasswordPolicy.check(password.toCharArray(), USER)).doesNotThrowAnyException();
    }

    @Test
    void enforcesTheMaximumLength() {
        String longest = "4@8({[<369!|17$5+%20abcdefghijkl".repeat(32);

        assertThatCode(() -> PasswordPolicy.check(longest.toCharArray(), "007")).doesNotThrowAnyException();
        assertThatThrownBy(() -> PasswordPolicy.check((longest + "x").toCharArray(), USER))
                .isInstanceOf(RefusedException.class);
    }
}
