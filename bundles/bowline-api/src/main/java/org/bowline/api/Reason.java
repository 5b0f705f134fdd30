package org.bowline.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * Explains why an action is not allowed or has failed.
 *
 * @param refusal the type of refusal, which includes a suggested fix
 * @param detail a human-readable sentence that describes this particular case
 */
@JsonPropertyOrder({"code", "title", "detail", "fix"})
public record Reason(@JsonIgnore RefusalType refusal, String detail) {
    /** Returns the machine-readable code of the refusal, such as {@code has-followers}. */
    @JsonProperty
    public String code() {
        return refusal.code();
    }

    /** Returns a one-sentence summary of the refusal. */
    @JsonProperty
    public String title() {
        return refusal.title();
    }

    /** Returns the suggested fix. */
    @JsonProperty
    public String fix() {
        return refusal.fix();
    }
}
