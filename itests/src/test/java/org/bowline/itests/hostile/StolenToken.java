package org.bowline.itests.hostile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bowline.base.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** A pairing token that an attacker has seen, with methods to tamper with it. */
public record StolenToken(ObjectNode json) {

    public static StolenToken of(String text) throws IOException {
        return new StolenToken(
                (ObjectNode) Json.MAPPER.readTree(Base64.getDecoder().decode(text)));
    }

    /** The token in the form that an operator pastes. */
    String text() {
        byte[] bytes = json.toString().getBytes(StandardCharsets.UTF_8);
        return Base64.getEncoder().encodeToString(bytes);
    }

    String id() {
        return json.path("id").asString();
    }

    String group() {
        return json.path("group").asString();
    }

    String issuer() {
        return json.path("key").asString();
    }

    byte[] otp() {
        return Base64.getUrlDecoder().decode(json.path("otp").asString());
    }

    /** Returns a copy that points to another port. */
    public StolenToken at(int port) {
        ObjectNode other = json.deepCopy();
        other.putObject("port").put("tls", port);
        return new StolenToken(other);
    }

    /** Returns a copy with the lowest bit of the pin's first character flipped. */
    StolenToken withAnotherPin() {
        String letters = "abcdefghijklmnopqrstuvwxyz234567";
        char flipped = letters.charAt(letters.indexOf(issuer().charAt(0)) ^ 1);
        ObjectNode other = json.deepCopy();
        other.put("key", flipped + issuer().substring(1));
        return new StolenToken(other);
    }

    /** Returns a copy with one bit of the one-time password flipped. */
    StolenToken withAnotherOtp() {
        byte[] otp = otp();
        otp[0] ^= 1;
        ObjectNode other = json.deepCopy();
        other.put("otp", Base64.getUrlEncoder().withoutPadding().encodeToString(otp));
        return new StolenToken(other);
    }

    /** Returns every encoding in which the token's secret could appear in a file, keyed by the encoding's name. */
    Map<String, byte[]> secrets() {
        byte[] otp = otp();
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        Map<String, byte[]> forms = new LinkedHashMap<>();
        forms.put("one-time password", otp);
        forms.put("one-time password in base64", latin(base64.encodeToString(otp)));
        forms.put("one-time password in base64url", latin(json.path("otp").asString()));
        forms.put("one-time password in hex", latin(HexFormat.of().formatHex(otp)));
        forms.put("token", latin(text()));
        return forms;
    }

    private static byte[] latin(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
