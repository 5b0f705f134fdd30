package org.bowline.itests.hostile;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.SSLContext;
import org.bowline.base.json.Json;
import org.bowline.itests.Agent;
import tools.jackson.databind.JsonNode;

/** Sends a {@code pair/1} hello for a token without knowing the token's one-time password. */
record ForgedHello(SSLContext context, Agent leader, StolenToken token, String from) {

    /** Returns the refusal code; empty if the hello was accepted. */
    String refusal() throws IOException {
        byte[] nonce = new byte[32];
        byte[] mac = new byte[32];
        new Random().nextBytes(nonce);
        new Random().nextBytes(mac);
        Map<String, Object> hello = Map.of(
                "token", token.id(),
                "group", token.group(),
                "nonce", nonce,
                "facts", facts(),
                "looking", false);
        try (RawTlsConnection line = RawTlsConnection.open(context, leader, "pair/1", from)) {
            if (line.read() != RawTlsConnection.SERVED) {
                throw new IOException("the leader does not accept pairing connections");
            }
            JsonNode response =
                    line.ask(Map.of("kind", "hello", "body", Json.MAPPER.writeValueAsString(hello), "mac", mac));
            return Json.MAPPER
                    .readTree(response.path("body").asString())
                    .path("refusal")
                    .asString();
        }
    }

    private static Map<String, Object> facts() {
        return Map.of(
                "name", "nobody",
                "version", "0.1.0",
                "deploymentMode", "appliance",
                "osId", "debian",
                "osVersionId", "12",
                "multiNode", true,
                "installationMode", "airgap",
                "endpoints", List.of(),
                "uiPort", 5080);
    }
}
