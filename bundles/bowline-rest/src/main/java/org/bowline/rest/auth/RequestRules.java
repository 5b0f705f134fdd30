package org.bowline.rest.auth;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.rest.http.ApiServlet;

/** Checks that apply to every request, regardless of the sender. */
final class RequestRules {
    private static final Set<String> OWN_PAGE = Set.of("same-origin", "none");

    /** Sequences that make a path ambiguous: encoded special characters, empty or dot segments, and separators. */
    private static final List<String> AMBIGUOUS =
            List.of("%2e", "%2f", "%5c", "%25", "%3b", "%00", "//", ";", "\\", "/../", "/./");

    private RequestRules() {}

    /** @throws RefusedException {@code REQUEST_INVALID} if the path is ambiguous or the body is compressed */
    static void check(HttpServletRequest request) throws RefusedException {
        String path = request.getRequestURI().toLowerCase(Locale.ROOT);
        if (AMBIGUOUS.stream().anyMatch(path::contains) || path.endsWith("/..")) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "The request path is ambiguous or not normalised");
        }
        String encoding = request.getHeader("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID, "Content-Encoding is not supported. Send the body uncompressed");
        }
    }

    /**
     * Rejects cross-site requests that carry the user's session cookie.
     *
     * @throws RefusedException {@code CROSS_SITE}
     */
    static void checkSite(HttpServletRequest request) throws RefusedException {
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null && !OWN_PAGE.contains(site)) {
            throw new RefusedException(Refusal.CROSS_SITE, "The Sec-Fetch-Site header indicates a cross-site request");
        }
        String origin = request.getHeader("Origin");
        String own = request.getScheme() + "://" + request.getHeader("Host");
        if (origin != null && !origin.equalsIgnoreCase(own)) {
            throw new RefusedException(Refusal.CROSS_SITE, "The Origin header does not match " + own);
        }
    }

    /**
     * Checks the CSRF token of a state-changing request.
     *
     * @param csrf the session's CSRF token
     * @throws RefusedException {@code CROSS_SITE} if the token is missing or wrong
     */
    static void checkCsrf(HttpServletRequest request, String csrf) throws RefusedException {
        String sent = request.getHeader("X-Bowline-Csrf");
        if (!ApiServlet.SAFE.contains(request.getMethod()) && (sent == null || !RandomSecrets.same(sent, csrf))) {
            throw new RefusedException(Refusal.CROSS_SITE, "The X-Bowline-Csrf header does not match the session");
        }
    }
}
