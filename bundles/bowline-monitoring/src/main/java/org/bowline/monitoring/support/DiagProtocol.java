package org.bowline.monitoring.support;

import java.time.Duration;
import java.util.regex.Pattern;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.peers.Peers;
import org.bowline.base.rpc.Rpc;

/** The messages of the read-only protocol {@code diag/1}. */
final class DiagProtocol {
    static final String NAME = "diag/1";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE = 2 << 20; // bytes
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t\\n]]");

    private DiagProtocol() {}

    enum Query {
        /** Takes a {@link LogRange}, and returns a {@link LogPage}. */
        LOG,
        /** Takes a {@link SupportFile}, and returns its text. */
        FILE
    }

    record LogRange(int lines, String after) {
        LogRange {
            after = UntrustedText.wellFormed(after);
        }
    }

    static Rpc client(Peers peers) {
        return new Rpc(peers, NAME, TIMEOUT, MAX_RESPONSE);
    }

    /** Removes control characters, because the text is displayed in terminals. */
    static String plain(String text) {
        return CONTROLS.matcher(UntrustedText.wellFormed(text)).replaceAll("");
    }
}
