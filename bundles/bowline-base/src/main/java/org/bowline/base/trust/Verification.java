package org.bowline.base.trust;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of checking the signatures of some code against this host's publisher keys.
 *
 * @param keys the ids of the trusted keys that signed the code or, if there are none, of those that it claims
 * @param text a sentence such as "Signed by acme" or "Not signed"
 * @param fix how to trust the signer; empty unless the status is {@code UNTRUSTED}
 */
public record Verification(Status status, List<String> keys, String text, String fix) {
    public static final Verification UNSIGNED = new Verification(Status.UNSIGNED, List.of(), "Not signed", "");

    public Verification {
        keys = List.copyOf(keys);
    }

    /** Whether a trusted publisher signed the code. */
    public enum Status {
        @JsonProperty("trusted")
        TRUSTED,
        @JsonProperty("unsigned")
        UNSIGNED,
        /** The code is signed, but only with keys that this host does not trust for its kind. */
        @JsonProperty("untrusted")
        UNTRUSTED,
        /** The code was changed after it was signed, and cannot run. */
        @JsonProperty("invalid")
        INVALID
    }

    public static Verification invalid(String text) {
        return new Verification(Status.INVALID, List.of(), text, "");
    }

    /** Returns the text, followed by the fix if there is one. */
    public String explanation() {
        return fix.isEmpty() ? text : text + ". " + fix;
    }
}
