package org.bowline.api.identity;

import java.util.List;

/**
 * The {@code join} section of {@code bowline.yaml}, which makes the host link itself to one of the given leaders.
 * {@link #toString} omits the secret.
 *
 * @param name the name of the join token; see {@link #NAME}
 * @param secret the secret of the join token; see {@link #SECRET}
 * @param leaders one or more leaders, in the order in which they are tried
 * @since 1.6
 */
public record JoinConfig(String name, String secret, List<Leader> leaders) {
    /** The pattern of a join token's name. */
    public static final String NAME = "[a-z0-9][a-z0-9-]{0,31}";

    /** The pattern of a join token's secret: 128 bits in base64url. */
    public static final String SECRET = "[A-Za-z0-9_-]{22}";

    /** The transport used to connect to the leaders. Every host offers it. */
    public static final String TRANSPORT = "tls";

    /**
     * One address of a leader.
     *
     * @param pin the leader's host id; the secret is sent only to the host that has the matching key
     */
    public record Leader(Endpoint endpoint, HostId pin) {}

    public JoinConfig {
        leaders = List.copyOf(leaders);
    }

    /** Returns the token as it appears in the file: the name and the secret, separated by a dot. */
    public String token() {
        return name + "." + secret;
    }

    /** Returns this section as YAML. */
    public String yaml() {
        StringBuilder yaml = new StringBuilder("join:\n  token: " + token() + "\n  leaders:\n");
        for (Leader leader : leaders) {
            yaml.append("    - {address: \"%s\", port: %s, pin: %s}\n"
                    .formatted(
                            leader.endpoint().ip(),
                            leader.endpoint().port(),
                            leader.pin().value()));
        }
        return yaml.toString();
    }

    @Override
    public String toString() {
        return "join token " + name;
    }
}
