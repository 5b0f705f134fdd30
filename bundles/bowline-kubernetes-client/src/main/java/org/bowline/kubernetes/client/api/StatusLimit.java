package org.bowline.kubernetes.client.api;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;

/**
 * Shortens each status in one JSON document. A kubelet writes the status of its node, pods and claims, and must not be
 * able to fill the cache with them. The allowances are above what a working kubelet reports. Not thread-safe.
 */
final class StatusLimit {
    private static final int MAX_TEXT = 1024; // characters
    private static final int MAX_FIELDS = 24; // a JSON object with more is a map, so none of its fields is required

    // In tokens. A token needs about as much heap as this many characters.
    private static final int CHARACTERS_PER_TOKEN = 48;
    private static final int PER_POD = 250;
    private static final int PER_CONTAINER = 150;
    private static final int PER_OTHER_OBJECT = 1000;

    private int containers; // since the last status; the API server sends an object's spec first
    private int depth; // within a status, and otherwise 0
    private int allowance;

    /** Returns whether the field or the list element at which the parser is must be dropped. */
    boolean isExceeded(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (depth == 0 || token.isStructEnd()) {
            return false;
        }
        TokenStreamContext owner =
                token.isStructStart() ? parser.streamReadContext().getParent() : parser.streamReadContext();
        if (token == JsonToken.PROPERTY_NAME) {
            return parser.getStringLength() > MAX_TEXT || (allowance <= 0 && owner.getCurrentIndex() >= MAX_FIELDS);
        }
        // A load balancer can have an address for each node, and no kubelet writes those.
        return allowance <= 0
                && owner.inArray()
                && !"ingress".equals(owner.getParent().currentName());
    }

    /** Copies and counts the current token. Call it for each token that is kept. */
    void copy(JsonParser parser, JsonGenerator kept) {
        JsonToken token = parser.currentToken();
        if (depth == 0) {
            if (token == JsonToken.VALUE_STRING && CachedFields.isContainerName(parser.streamReadContext())) {
                containers++;
            } else if (token == JsonToken.START_OBJECT && "status".equals(parser.currentName())) {
                allowance = containers == 0 ? PER_OTHER_OBJECT : PER_POD + containers * PER_CONTAINER;
                containers = 0;
                depth = 1;
            }
            kept.copyCurrentEvent(parser);
            return;
        }
        if (token.isStructStart()) {
            depth++;
        } else if (token.isStructEnd()) {
            depth--;
        }
        int length = parser.getStringLength();
        allowance -= 1 + Math.min(length, MAX_TEXT) / CHARACTERS_PER_TOKEN;
        if (token == JsonToken.VALUE_STRING && length > MAX_TEXT) {
            kept.writeString(parser.getString().substring(0, MAX_TEXT));
        } else {
            kept.copyCurrentEvent(parser);
        }
    }
}
