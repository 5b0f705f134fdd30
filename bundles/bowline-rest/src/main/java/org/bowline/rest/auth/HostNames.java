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
 * The names that a request may use for this host: its addresses, loopback, its host name, any configured names, and the
 * names in the site's certificate. Rejecting all other names prevents DNS rebinding attacks.
 */
final class HostNames {
    private static final String LOOPBACK = normalise("::1");

    private final Host host;
    private final List<String> configuredNames;
    private final ServerKeys keys;

    HostNames(Host host, List<String> configuredNames, ServerKeys keys) {
        this.keys = keys;
        this.host = host;
        this.configuredNames =
                configuredNames.stream().map(HostNames::normalise).toList();
    }

    /** @throws RefusedException {@code HOST_NAME_UNKNOWN} */
    void check(HttpServletRequest request) throws RefusedException {
        String name = normalise(request.getServerName());
        String local = request.getLocalAddr().replaceFirst("%[^]]*", ""); // URLs cannot contain an IPv6 zone
        if (!isOwnName(name) && !name.equals(normalise(local))) {
            throw new RefusedException(Refusal.HOST_NAME_UNKNOWN, "The request was addressed to " + printable(name));
        }
    }

    /** Returns whether a name or address, in URL notation, belongs to this host. */
    boolean includes(String name) {
        return isOwnName(normalise(name));
    }

    private boolean isOwnName(String name) {
        return name.equals("localhost")
                || name.equals(LOOPBACK)
                || name.matches("127(\\.[0-9]{1,3}){3}")
                || name.equals(host.facts().name().toLowerCase(Locale.ROOT))
                || configuredNames.contains(name)
                || host.facts().endpoints().stream()
                        .anyMatch(at -> normalise(at.ip()).equals(name))
                || isCertified(name);
    }

    private boolean isCertified(String name) {
        String wildcard = name.replaceFirst("^[^.]+", "*");
        return keys.site().stream()
                .flatMap(key -> key.names().stream())
                .map(HostNames::normalise)
                .anyMatch(certified -> certified.equals(name) || certified.equals(wildcard));
    }

    /** Normalises a name or address. For example, browsers abbreviate IPv6 addresses, but Java does not. */
    private static String normalise(String name) {
        boolean brackets = name.startsWith("[") && name.endsWith("]");
        String bare = brackets ? name.substring(1, name.length() - 1) : name;
        return IpLiteral.parse(bare).map(IpLiteral::of).orElseGet(() -> bare.toLowerCase(Locale.ROOT));
    }

    private static String printable(String name) {
        String clean = name.replaceAll("[^A-Za-z0-9.:-]", "?");
        return clean.length() > 100 ? clean.substring(0, 100) + "…" : clean;
    }
}
