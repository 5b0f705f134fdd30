package org.bowline.pairing.token;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.base.json.StrictJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a token as standard base64 (RFC 4648) of compact JSON, in at most {@value #MAX_LENGTH} characters.
 *
 * <pre>
 * {"v":1,"ip":["192.0.2.10"],"port":{"tls":5082},"group":"…","id":"…","key":"…","otp":"…","life":120}
 * </pre>
 *
 * <p>A pasted token is fully validated before anything is sent over the network.
 */
public final class TokenCodec {
    public static final int MAX_LENGTH = 400;

    /** The maximum length of pasted text that is searched for a token. */
    private static final int MAX_PASTED = 8192;

    /** Matches characters that may split or surround a token. A token's base64 contains only letters and digits. */
    private static final String BREAK = "[^A-Za-z0-9]";

    /** Matches the start of a token (the base64 encoding of <code>{"v":</code>), even if it is split. */
    private static final Pattern BEGIN = Pattern.compile(String.join(BREAK + "*", "eyJ2Ijo".split("")));

    private static final int VERSION = 1;
    static final int MAX_ADDRESSES = 4;

    /** Drops trailing addresses until the encoded token fits in {@link #MAX_LENGTH}. */
    PairingToken fit(PairingToken token) {
        int max = Math.min(MAX_ADDRESSES, token.addresses().size());
        for (int count = max; count > 0; count--) {
            PairingToken shorter = token.with(token.addresses().subList(0, count));
            if (count == 1 || write(shorter).length() <= MAX_LENGTH) {
                return shorter;
            }
        }
        throw new IllegalArgumentException("the token has no address");
    }

    /** Encodes a token as text. */
    public String write(PairingToken token) {
        ObjectNode root = StrictJson.MAPPER.createObjectNode().put("v", VERSION);
        token.addresses().forEach(root.putArray("ip")::add);
        token.ports().forEach(root.putObject("port")::put);
        root.put("group", token.group())
                .put("id", token.id())
                .put("key", token.issuer().value());
        root.put("otp", Base64.getUrlEncoder().withoutPadding().encodeToString(token.otp()));
        root.put("life", PairingToken.LIFETIME_SECONDS);
        return Base64.getEncoder().encodeToString(root.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Parses the text that an operator pasted. The token may be surrounded by other text, and may be split by line
     * breaks, spaces, quotes or invisible characters.
     *
     * @throws RefusedException if the token is malformed; the refusal describes the problem
     */
    public PairingToken read(String pasted) throws RefusedException {
        String text = find(pasted);
        if (text.isEmpty()) {
            throw new RefusedException(Refusal.TOKEN_EMPTY, "Nothing was pasted");
        }
        if (text.length() > MAX_LENGTH) {
            throw new RefusedException(
                    Refusal.TOKEN_TOO_LONG,
                    "The text is " + text.length() + " characters long; the limit for a token is " + MAX_LENGTH);
        }
        JsonNode root = parse(text);
        if (!root.path("v").isInt() || root.path("v").intValue() != VERSION) {
            throw new RefusedException(
                    Refusal.TOKEN_VERSION_UNKNOWN,
                    "The token has version " + root.path("v") + ", but this agent supports version " + VERSION);
        }
        return new PairingToken(
                addresses(root.path("ip")),
                ports(root.path("port")),
                text(root, "group", "[a-z2-7]{16}"),
                text(root, "id", "[a-z2-7]{8}"),
                new HostId(text(root, "key", "[a-z2-7]{26}")),
                Base64.getUrlDecoder().decode(text(root, "otp", "[A-Za-z0-9_-]{22}"))); // always OTP_LENGTH bytes
    }

    /** Extracts the token from the pasted text, joining fragments until they form a complete token. */
    private String find(String pasted) {
        Matcher begin = BEGIN.matcher(pasted);
        if (pasted.length() > MAX_PASTED || !begin.find()) {
            return pasted.strip();
        }
        StringBuilder token = new StringBuilder();
        for (String word : pasted.substring(begin.start()).split(BREAK + "+")) {
            token.append(word);
            if (token.length() > MAX_LENGTH || isComplete(token.toString())) {
                break;
            }
        }
        return token.toString();
    }

    private boolean isComplete(String text) {
        try {
            parse(text);
            return true;
        } catch (RefusedException e) {
            return false; // read() reports the error later
        }
    }

    private JsonNode parse(String text) throws RefusedException {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(
                    Refusal.TOKEN_NOT_BASE64, "The text has an invalid length or invalid characters", e);
        }
        try {
            JsonNode root = StrictJson.MAPPER.readTree(bytes);
            if (root instanceof ObjectNode) {
                return root;
            }
        } catch (JacksonException e) {
            // Do not chain the cause, because its message may quote the token.
            throw new RefusedException(
                    Refusal.TOKEN_NOT_JSON, "The decoded token is malformed or has an unexpected structure");
        }
        throw new RefusedException(Refusal.TOKEN_NOT_JSON, "The decoded token is not a JSON object");
    }

    private static List<String> addresses(JsonNode node) throws RefusedException {
        if (!node.isArray() || node.isEmpty() || node.size() > MAX_ADDRESSES) {
            throw invalid("ip", "expected 1 to " + MAX_ADDRESSES + " addresses");
        }
        List<String> addresses = new ArrayList<>();
        for (JsonNode address : node) {
            if (!address.isString()
                    || IpLiteral.parse(address.stringValue(null))
                            .filter(IpLiteral::isUnicast)
                            .isEmpty()) {
                throw invalid("ip", "not a valid unicast IP address");
            }
            addresses.add(address.stringValue(null));
        }
        return addresses;
    }

    private static Map<String, Integer> ports(JsonNode node) throws RefusedException {
        if (!node.isObject() || node.isEmpty() || node.size() > 4) {
            throw invalid("port", "expected a port for each transport");
        }
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> port : node.properties()) {
            int number = port.getValue().isInt() ? port.getValue().intValue() : -1;
            if (!port.getKey().matches("[a-z]{1,8}") || number < 1 || number > 65535) {
                throw invalid("port", "expected a port between 1 and 65535 for each transport");
            }
            ports.put(port.getKey(), number);
        }
        return ports;
    }

    private static String text(JsonNode root, String field, String pattern) throws RefusedException {
        JsonNode node = root.path(field);
        if (!node.isString() || !node.stringValue(null).matches(pattern)) {
            throw invalid(field, "missing or malformed");
        }
        return node.stringValue(null);
    }

    private static RefusedException invalid(String field, String problem) {
        return new RefusedException(Refusal.TOKEN_FIELD_INVALID, "Field \"" + field + "\": " + problem);
    }
}
