package org.bowline.local.ui;

import java.util.Map;
import org.bowline.base.hash.Sha256;

/**
 * A static file of the Local UI.
 *
 * @param bytes the response body; never modified
 * @param type the media type
 * @param etag the quoted HTTP entity tag
 */
record Asset(byte[] bytes, String type, String etag) {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "json", "application/json",
            "problem", "application/problem+json",
            "png", "image/png",
            "svg", "image/svg+xml");

    /** @param name a file name, or only its extension */
    static Asset of(String name, byte[] bytes) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        String etag = '"' + Sha256.hex(bytes).substring(0, 32) + '"';
        return new Asset(bytes, type == null ? "application/octet-stream" : type, etag);
    }
}
