package org.bowline.rest.auth;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import org.bowline.rest.http.RestSettings;

/** Test configurations of this module, with an API token for each role. */
public final class TestRestSettings {
    private TestRestSettings() {}

    /** Returns the secret of the provisioned API token for a role. */
    public static String token(String role) {
        return "provisioned-" + role;
    }

    /** Returns a configuration without an admin, as on the first run. */
    public static RestSettings fresh(int port, String... tokenRoles) {
        return of(port, "", "", tokenRoles);
    }

    /** Returns a configuration with the admin {@code ann}, whose password is {@code correct horse}. */
    public static RestSettings provisioned(String... tokenRoles) {
        return of(5080, "ann", "hash of correct horse", tokenRoles);
    }

    private static RestSettings of(int port, String admin, String hash, String... roles) {
        String[] tokens = Arrays.stream(roles)
                .map(role -> role + "-token " + role + " " + RandomSecrets.sha256(token(role)))
                .toArray(String[]::new);
        return new Fixed(port, admin, hash, tokens);
    }

    @SuppressWarnings("ClassExplicitlyAnnotation")
    private record Fixed(int port, String adminName, String adminPasswordHash, String[] apiTokens)
            implements RestSettings {
        @Override
        public String bind() {
            return "127.0.0.1";
        }

        @Override
        public String[] hostNames() {
            return new String[] {"edge.example"};
        }

        @Override
        public Class<? extends Annotation> annotationType() {
            return RestSettings.class;
        }
    }
}
