package org.bowline.registry;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.TokenCheck;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may pull images. Local programs are always allowed. Remote clients must use HTTPS, with an API token as
 * the password.
 */
final class RegistryAccess {

    private static final String BASIC = "Basic ";

    private final Supplier<List<TokenCheck>> checks;

    /** @param checks supplies the token checks; the list is empty while the REST module is being replaced */
    RegistryAccess(Supplier<List<TokenCheck>> checks) {
        this.checks = checks;
    }

    static boolean isLocal(@Nullable SocketAddress remote) {
        return remote instanceof InetSocketAddress address
                && address.getAddress().isLoopbackAddress();
    }

    void require(Request request) throws RegistryException {
        // A web page could reach the loopback address through its own host name (DNS rebinding), so requests for any
        // other host name need a token.
        String name = Request.getServerName(request).replaceAll("[\\[\\]]", "");
        boolean direct = name.equals("localhost") || IpLiteral.parse(name).isPresent();
        if (direct && isLocal(request.getConnectionMetaData().getRemoteSocketAddress())) {
            return;
        }
        if (!request.getConnectionMetaData().isSecure()) {
            throw new RegistryException(
                    403, "DENIED", "Plain HTTP is allowed only on 127.0.0.1. Use HTTPS on this port.");
        }
        List<TokenCheck> now = checks.get();
        if (now.isEmpty()) {
            throw new RegistryException(503, "UNAVAILABLE", "Tokens cannot be verified right now. Try again shortly.");
        }
        Optional<String> password = password(request.getHeaders().get(HttpHeader.AUTHORIZATION));
        if (password.isEmpty() || !now.get(0).isValid(password.get(), Request.getRemoteAddr(request))) {
            throw new RegistryException(
                    401,
                    "UNAUTHORIZED",
                    "Log in with any user name. The password is an API token (role: pull, operator or higher).");
        }
    }

    /** Extracts the Basic authentication password (RFC 7617). Clients without a password send an empty one. */
    private static Optional<String> password(@Nullable String header) {
        if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return Optional.empty();
        }
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String pair = new String(decoded, StandardCharsets.UTF_8);
            return Optional.of(pair.substring(pair.indexOf(':') + 1)).filter(password -> !password.isEmpty());
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // treated as a missing password
        }
    }
}
