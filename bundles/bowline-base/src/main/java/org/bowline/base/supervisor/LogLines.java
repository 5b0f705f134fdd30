package org.bowline.base.supervisor;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Splits part of a log into readable lines and masks the cluster secret. */
final class LogLines {
    /**
     * The shortest fragment of the secret that is masked. Fragments matter because the log may be truncated or wrapped
     * in the middle of the secret.
     */
    private static final int FRAGMENT = 8;

    private static final byte[] HIDDEN = "***".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    private LogLines() {}

    /**
     * Returns the last lines between two offsets.
     *
     * @param log the log contents, including the bytes before {@code from}, because the secret may start there
     */
    static List<String> last(int lines, byte[] log, int from, int to, String secret) {
        BitSet hidden = occurrences(log, secret);
        Deque<String> found = new ArrayDeque<>();
        int end = to;
        while (end > from && found.size() < lines) {
            int begin = end - 1;
            while (begin > from && log[begin - 1] != '\n') {
                begin--;
            }
            found.addFirst(line(log, begin, end, hidden));
            end = begin;
        }
        return List.copyOf(found);
    }

    private static BitSet occurrences(byte[] log, String secret) {
        String text = new String(log, StandardCharsets.ISO_8859_1); // one character for each byte
        BitSet hidden = new BitSet(log.length);
        for (int i = 0; i + FRAGMENT <= secret.length(); i++) {
            String fragment = secret.substring(i, i + FRAGMENT);
            for (int at = text.indexOf(fragment); at >= 0; at = text.indexOf(fragment, at + 1)) {
                hidden.set(at, at + FRAGMENT);
            }
        }
        return hidden;
    }

    private static String line(byte[] log, int begin, int end, BitSet hidden) {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        for (int i = begin; i < end; i++) {
            if (!hidden.get(i)) {
                shown.write(log[i]);
            } else if (i == begin || !hidden.get(i - 1)) {
                shown.writeBytes(HIDDEN);
            }
        }
        String plain = COLOUR.matcher(shown.toString(StandardCharsets.UTF_8)).replaceAll("");
        return CONTROL.matcher(plain).replaceAll(" ").stripTrailing();
    }
}
