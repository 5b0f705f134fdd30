package org.bowline.rest.auth;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.IpLiteral;
import org.bowline.rest.http.ServerKeys;

/**
 * By which names this host may be called: its addresses, loopback, its name, those that the operator adds, and those of
 * the site's certificate. A page that has its own name point here is thereby kept out.
 */
final class HostNames {
    private static final String LOOPBACK = plain("::1");

    private final Host host;
    private final List<String> more;
    private final ServerKeys keys;

    HostNames(Host host, List<String> more, ServerKeys keys) {
        this.keys = keys;
        this.host = host;
        this.more = more.stream().map(HostNames::plain).toList();
    }

    /** @throws RefusedException {@code HOST_NAME_UNKNOWN} */
    void check(HttpServletRequest request) throws RefusedException {
        String name = plain(request.getServerName());
        String local = request.getLocalAddr().replaceFirst("%[^]]*", ""); // a browser cannot name an IPv6 zone
        if (!own(name) && !name.equals(plain(local))) {
            throw new RefusedException(Refusal.HOST_NAME_UNKNOWN, "The request was for " + printable(name));
        }
    }

    /** Whether this host has that name or address, written as in a URL. */
    boolean includes(String name) {
        return own(plain(name));
    }

    private boolean own(String name) {
        return name.equals("localhost")
                || name.equals(LOOPBACK)
                || name.matches("127(\\.[0-9]{1,3}){3}")
                || name.equals(host.facts().name().toLowerCase(Locale.ROOT))
                || more.contains(name)
                || host.facts().endpoints().stream()
                        .anyMatch(at -> plain(at.ip()).equals(name))
                || isCertified(name);
    }

    private boolean isCertified(String name) {
        String wildcard = name.replaceFirst("^[^.]+", "*");
        return keys.site().stream()
                .flatMap(key -> key.names().stream())
                .map(HostNames::plain)
                .anyMatch(certified -> certified.equals(name) || certified.equals(wildcard));
    }

    /** One form of what has several: browsers shorten IPv6 addresses, Java does not. */
    private static String plain(String name) {
        boolean brackets = name.startsWith("[") && name.endsWith("]");
        String bare = brackets ? name.substring(1, name.length() - 1) : name;
        return IpLiteral.parse(bare).map(IpLiteral::of).orElseGet(() -> bare.toLowerCase(Locale.ROOT));
    }

    private static String printable(String name) {
        String clean = name.replaceAll("[^A-Za-z0-9.:-]", "?");
        return clean.length() > 100 ? clean.substring(0, 100) + "…" : clean;
    }
}
