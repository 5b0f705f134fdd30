package org.bowline.itests;

import java.io.IOException;
import java.util.Map;

/** Creates a group's users and join tokens on one host, and uses them on another. */
final class GroupAccess {
    private static final String PASSWORD = "a password of the group";

    private GroupAccess() {}

    static void addAdmin(Agent leader, String name) throws IOException {
        leader.rest().post("/users", Map.of("name", name, "role", "admin", "scope", "site", "password", PASSWORD));
    }

    /** Waits until the user has been replicated to the host, and then signs in once. */
    static void signIn(Agent host, String name) throws IOException {
        Site.await(
                name + " on " + host.name(),
                Site.TIMEOUT,
                () -> host.rest().get("/users").findValuesAsString("name").contains(name));
        new Rest(host.url(), "").post("/session", Map.of("name", name, "password", PASSWORD));
    }

    /** Creates a join token that is valid for two hosts, and returns the full token with its secret. */
    static String joinToken(Agent leader, String name) throws IOException {
        return leader.rest()
                .post("/join-tokens", Map.of("name", name, "hours", 1, "uses", 2))
                .path("yaml")
                .asString()
                .replaceAll("(?s).*token: (\\S+).*", "$1");
    }

    /** The {@code bowline.yaml} lines that make a new host present a join token to this leader only. */
    static String joinLines(String token, Agent leader) throws IOException {
        return "join: {token: %s, leaders: [{address: \"%s\", port: %d, pin: %s}]}\n"
                .formatted(token, leader.files().ip(), leader.files().tls(), ClusterCalls.id(leader, leader));
    }

    static int usesLeft(Agent leader) throws IOException {
        return leader.rest().get("/join-tokens").at("/items/0/usesLeft").asInt();
    }
}
