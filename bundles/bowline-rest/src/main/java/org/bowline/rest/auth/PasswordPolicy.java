package org.bowline.rest.auth;

import com.nulabinc.zxcvbn.Zxcvbn;
import java.nio.CharBuffer;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/**
 * Decides which passwords are acceptable. As NIST SP 800-63B recommends, there are no rules about character classes.
 * Instead, zxcvbn estimates how easy a password is to guess from common words, names, dates, repeats and keyboard
 * patterns.
 */
final class PasswordPolicy {
    static final int MIN_LENGTH = 12;
    static final int MAX_LENGTH = 1024;

    /**
     * Corresponds to about 10^10 guesses. zxcvbn recommends this score when an attacker might obtain the hash, which is
     * stored on every linked host.
     */
    private static final int MIN_SCORE = 4;

    /**
     * Only this many characters are scored, because a specially crafted 64-character password can take up to two
     * seconds to score.
     */
    private static final int ESTIMATED_LENGTH = 40;

    /** Shorter names are ignored, because they can occur in good passwords by chance. */
    private static final int MIN_WORD = 4;

    private PasswordPolicy() {}

    /**
     * Checks a password. Each call loads 10 MiB of word lists, which takes about 0.1 s. Passwords change too rarely to
     * justify keeping the lists in a small heap. The caller must check one password at a time.
     *
     * @param user the name of the user whose password this is
     * @throws RefusedException {@code PASSWORD_WEAK}; the detail never quotes the password
     */
    static void check(char[] password, String user) throws RefusedException {
        if (password.length < MIN_LENGTH || password.length > MAX_LENGTH) {
            throw new RefusedException(
                    Refusal.PASSWORD_WEAK,
                    "A password must be " + MIN_LENGTH + " to " + MAX_LENGTH + " characters long");
        }
        String text = Normalizer.normalize(CharBuffer.wrap(password), Normalizer.Form.NFKC); // as NIST recommends
        List<String> obvious = new ArrayList<>(List.of("bowline", user));
        obvious.addAll(List.of(user.split("[^\\p{L}]+")));
        for (String word : obvious) { // zxcvbn would overestimate the strength of these words
            if (word.length() >= MIN_WORD) {
                text = text.replaceAll("(?iu)" + Pattern.quote(word), "");
            }
        }
        String start = text.substring(0, Math.min(text.length(), ESTIMATED_LENGTH));
        if (new Zxcvbn().measure(start, obvious).getScore() < MIN_SCORE) {
            throw new RefusedException(
                    Refusal.PASSWORD_WEAK,
                    "The password is easy to guess. Common words with digits, repeats, sequences, the user's name and"
                            + " the name Bowline add little strength");
        }
    }
}
