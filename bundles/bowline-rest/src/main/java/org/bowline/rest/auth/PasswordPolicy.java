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
 * Which passwords may be set. As NIST SP 800-63B recommends, there are no rules about character classes. Instead,
 * zxcvbn estimates how easy a password is to guess from common words, names, dates, repeats and keyboard patterns.
 */
final class PasswordPolicy {
    static final int MIN_LENGTH = 12;
    static final int MAX_LENGTH = 1024;

    /** 10^10 guesses, which zxcvbn recommends if an attacker may get the hash, as every linked host does. */
    private static final int MIN_SCORE = 4;

    /** The estimate's time grows steeply with the length: up to 2 s for 64 crafted characters. */
    private static final int ESTIMATED_LENGTH = 40;

    /** Shorter names occur in good passwords by chance. */
    private static final int MIN_WORD = 4;

    private PasswordPolicy() {}

    /**
     * Loads 10 MiB of word lists for each call, which takes about 0.1 s. Passwords are set too rarely to keep the lists
     * in a small heap; the caller checks one password at a time.
     *
     * @param user the name of the user who gets the password
     * @throws RefusedException {@code PASSWORD_WEAK}; the detail never quotes the password
     */
    static void check(char[] password, String user) throws RefusedException {
        if (password.length < MIN_LENGTH || password.length > MAX_LENGTH) {
            throw new RefusedException(
                    Refusal.PASSWORD_WEAK, "A password must have " + MIN_LENGTH + " to " + MAX_LENGTH + " characters");
        }
        String text = Normalizer.normalize(CharBuffer.wrap(password), Normalizer.Form.NFKC); // as NIST recommends
        List<String> obvious = new ArrayList<>(List.of("bowline", user));
        obvious.addAll(List.of(user.split("[^\\p{L}]+")));
        for (String word : obvious) { // zxcvbn would count thousands of guesses for each of them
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
