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

/** Decides who may pull: any local program, and remote clients only over HTTPS with an API token as the password. */
final class RegistryAccess {

    private static final String BASIC = "Basic ";

    private final Supplier<List<TokenCheck>> checks;

    /** @param checks empty while the REST module is being replaced */
    RegistryAccess(Supplier<List<TokenCheck>> checks) {
        this.checks = checks;
    }

    static boolean isLocal(@Nullable SocketAddress remote) {
        return remote instanceof InetSocketAddress address
                && address.getAddress().isLoopbackAddress();
    }

    void require(Request request) throws RegistryException {
        // A web page could reach loopback under a name of its own (DNS rebinding), so other names need a token.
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
            throw new RegistryException(503, "UNAVAILABLE", "Tokens cannot be checked now. Try again in a moment.");
        }
        Optional<String> password = password(request.getHeaders().get(HttpHeader.AUTHORIZATION));
        if (password.isEmpty() || !now.get(0).isValid(password.get(), Request.getRemoteAddr(request))) {
            throw new RegistryException(
                    401,
                    "UNAUTHORIZED",
                    "Log in with any user name. The password is an API token with the role pull, or operator or above.");
        }
    }

    /** RFC 7617. Clients that have no password send an empty one. */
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
