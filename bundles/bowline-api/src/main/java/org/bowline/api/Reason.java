package org.bowline.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import org.jspecify.annotations.Nullable;

/**
 * A problem and its fix: why a request is refused, an operation has failed, or something is unhealthy. A reason can be
 * stored as JSON and sent to other hosts, even to those that do not know its type.
 *
 * @param refusal the type of problem, which includes a suggested fix
 * @param detail a human-readable sentence that describes this particular case
 */
@JsonPropertyOrder({"code", "title", "status", "detail", "fix"})
public record Reason(@JsonIgnore RefusalType refusal, String detail) {
    private record Untyped(String code, int status, String title, String fix) implements RefusalType {}

    public Reason {
        detail = UntrustedText.wellFormed(detail);
    }

    /**
     * Creates a reason that only people read, such as the result of a health check. Its code and title are empty. To
     * refuse a request, use a {@link RefusalType} instead, because clients rely on its code.
     *
     * @param fix the suggested fix; may be empty
     */
    public Reason(String detail, String fix) {
        this(new Untyped("", Refusal.INTERNAL.status(), "", UntrustedText.wellFormed(fix)), detail);
    }

    @JsonCreator
    static Reason fromJson(
            @JsonProperty("code") @Nullable String code,
            @JsonProperty("title") @Nullable String title,
            @JsonProperty("status") int status,
            @JsonProperty("detail") @Nullable String detail,
            @JsonProperty("fix") @Nullable String fix) {
        String safeDetail = UntrustedText.wellFormed(detail);
        String safeFix = UntrustedText.wellFormed(fix);
        if (code == null || code.isEmpty()) {
            return new Reason(safeDetail, safeFix);
        }
        Refusal builtIn = Refusal.ofCode(code);
        if (builtIn.code().equals(code)) {
            return new Reason(builtIn, safeDetail);
        }
        int httpStatus = status == 0 ? Refusal.INTERNAL.status() : status; // 0: a built-in type of a newer release
        return new Reason(RefusalType.of(code, httpStatus, UntrustedText.wellFormed(title), safeFix), safeDetail);
    }

    /** Returns whether this reason has the given type. Unlike {@code ==}, this also works after reading JSON. */
    public boolean is(RefusalType type) {
        return code().equals(type.code());
    }

    /** The HTTP status. JSON includes it only for a module's own type, which the reader may not know. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    int status() {
        return refusal instanceof Refusal || refusal instanceof Untyped ? 0 : refusal.status();
    }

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
