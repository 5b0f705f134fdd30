package org.bowline.api.identity;

import java.util.List;

/**
 * The section {@code join} of {@code bowline.yaml}: the host links itself to one of these leaders. The secret is hidden
 * by {@link #toString}.
 *
 * @param name of the join token; see {@link #NAME}
 * @param secret of the join token; see {@link #SECRET}
 * @param leaders in the order in which they are tried; at least one
 * @since 1.6
 */
public record JoinConfig(String name, String secret, List<Leader> leaders) {
    /** The pattern of a join token's name. */
    public static final String NAME = "[a-z0-9][a-z0-9-]{0,31}";

    /** The pattern of a join token's secret: 128 bits in base64url. */
    public static final String SECRET = "[A-Za-z0-9_-]{22}";

    /** The transport over which the leaders are dialled. Every host offers it. */
    public static final String TRANSPORT = "tls";

    /**
     * One address of a leader.
     *
     * @param pin its host id; the secret is sent only to the host that has this key
     */
    public record Leader(Endpoint endpoint, HostId pin) {}

    public JoinConfig {
        leaders = List.copyOf(leaders);
    }

    /** The token as the file has it: name, dot, secret. */
    public String token() {
        return name + "." + secret;
    }

    /** The section as the file has it. */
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
