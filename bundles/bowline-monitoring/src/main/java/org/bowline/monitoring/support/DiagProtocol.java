package org.bowline.monitoring.support;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;
import org.bowline.base.json.Json;

/** The read-only protocol {@code diag/1}: alternating requests and responses, each a JSON frame. */
final class DiagProtocol {
    static final String NAME = "diag/1";
    static final Duration TIMEOUT = Duration.ofSeconds(10); // per response
    static final int MAX_REQUEST = 1 << 10; // bytes
    static final int MAX_RESPONSE = 2 << 20; // bytes

    private static final int MAX_PROBLEM = 300; // characters
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t\\n]]");

    private DiagProtocol() {}

    /** @param file the name of a {@link SupportFile}, or an empty string to request a page of the log */
    record Request(String file, int lines, String after) {
        Request {
            file = UntrustedText.wellFormed(file);
            after = UntrustedText.wellFormed(after);
        }
    }

    /**
     * A response. Control characters are removed, because the text is displayed in terminals.
     *
     * @param problem a one-line error message; empty on success
     */
    record Response(LogPage log, String text, String problem) {
        Response {
            Objects.requireNonNull(log);
            text = plain(text);
            problem = plain(problem).replace('\n', ' ');
            problem = UntrustedText.wellFormed(problem.substring(0, Math.min(problem.length(), MAX_PROBLEM)));
        }

        static String plain(String text) {
            return CONTROLS.matcher(UntrustedText.wellFormed(text)).replaceAll("");
        }
    }

    static Response query(Channel channel, Request request) throws IOException {
        Frames.send(channel, Json.bytes(request));
        return Json.read(Frames.receive(channel, MAX_RESPONSE, TIMEOUT), Response.class);
    }
}
