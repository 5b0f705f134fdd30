package org.bowline.rest.auth;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Passwords;
import org.bowline.base.file.StateFile;
import org.bowline.rest.http.RequestLimit;
import org.bowline.rest.http.RestSettings;
import org.bowline.rest.http.ServerKeys;
import org.bowline.spi.rest.Role;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/**
 * Holds the authentication state of the Local UI and the REST API: users, sessions, API tokens and the setup code. The
 * state is stored in {@code data/ui}. Thread-safe.
 */
@Component(
        service = AccessControl.class,
        immediate = true, // keeps sessions alive while the servlets restart
        configurationPid = "bowline.rest",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class AccessControl {
    private static final int FREE_ATTEMPTS_PER_SOURCE = 5;
    private static final Duration MAX_SOURCE_DELAY = Duration.ofSeconds(30);

    /** Much higher than the limit per address; otherwise anyone on the LAN could lock a user out. */
    private static final int FREE_ATTEMPTS_PER_USER = 20;

    private static final Duration MAX_USER_DELAY = Duration.ofSeconds(4);

    /**
     * The maximum number of concurrent requests that verify a secret. The limit does not apply to addresses that a user
     * has already signed in from.
     */
    private static final int MAX_SIGN_INS = 12;

    private static final int MAX_SIGN_INS_PER_SOURCE = 4;

    final Host host;
    final HostNames names;
    final Users users;
    final GroupUsers groupUsers;
    final Sessions sessions;
    final ApiTokens tokens;
    final SetupCode setup;
    final RequestLimit unauthenticated = new RequestLimit(MAX_SIGN_INS, MAX_SIGN_INS_PER_SOURCE);
    final SignInAddresses addresses = new SignInAddresses();
    final SignInThrottle bySource;
    final SignInThrottle byUser;

    /** The cookie name. It includes the host id, so that sessions on two hosts with the same name do not collide. */
    final String cookie;

    @Activate
    public AccessControl(
            @Reference Host host,
            @Reference Identity identity,
            @Reference Passwords passwords,
            @Reference ServerKeys keys,
            RestSettings config)
            throws IOException {
        this(host, identity, passwords, keys, config, Clock.systemUTC(), System::nanoTime);
    }

    AccessControl(
            Host host,
            Identity identity,
            Passwords passwords,
            ServerKeys keys,
            RestSettings config,
            Clock clock,
            LongSupplier nanos)
            throws IOException {
        Path directory = host.data().resolve("ui");
        this.host = host;
        this.names = new HostNames(host, List.of(config.hostNames()), keys);
        this.cookie = "__Host-bowline-" + identity.id();
        this.setup = new SetupCode(new StateFile(directory.resolve("setup-code")));
        this.groupUsers = new GroupUsers(directory);
        this.users = new Users(new HostUsers(directory, provisioned(config)), groupUsers, setup, passwords);
        this.tokens = new ApiTokens(
                new StateFile(directory.resolve("tokens.json")),
                clock,
                Arrays.stream(config.apiTokens())
                        .map(ApiTokens.ApiToken::ofLine)
                        .toList());
        this.sessions = new Sessions(users, clock, nanos);
        this.bySource = new SignInThrottle(nanos, FREE_ATTEMPTS_PER_SOURCE, MAX_SOURCE_DELAY);
        this.byUser = new SignInThrottle(nanos, FREE_ATTEMPTS_PER_USER, MAX_USER_DELAY);
    }

    /** Returns the session secret from the request's cookie. */
    Optional<String> cookie(HttpServletRequest request) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Arrays::stream)
                .filter(sent -> sent.getName().equals(cookie))
                .map(Cookie::getValue)
                .findFirst();
    }

    private static Optional<User> provisioned(RestSettings config) {
        return config.adminName().isBlank() || config.adminPasswordHash().isBlank()
                ? Optional.empty()
                : Optional.of(new User(config.adminName(), Role.ADMIN, config.adminPasswordHash(), null));
    }
}
