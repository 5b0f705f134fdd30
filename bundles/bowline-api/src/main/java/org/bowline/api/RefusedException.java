package org.bowline.api;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when a request is refused for a known reason. Unless the refusal states otherwise, nothing was changed. */
public class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final RefusalType refusal;

    /**
     * Creates an exception for the given refusal.
     *
     * @param refusal the type of refusal
     * @param detail a human-readable sentence that describes this particular case; must not contain secrets
     */
    public RefusedException(RefusalType refusal, String detail) {
        super(detail);
        this.refusal = refusal;
    }

    public RefusedException(RefusalType refusal, String detail, @Nullable Throwable cause) {
        super(detail, cause);
        this.refusal = refusal;
    }

    public RefusedException(Reason reason) {
        this(reason.refusal(), reason.detail());
    }

    /** Throws a {@code RefusedException} if a reason is present. */
    public static void throwIf(Optional<Reason> reason) throws RefusedException {
        if (reason.isPresent()) {
            throw new RefusedException(reason.get());
        }
    }

    /** Returns the refusal type and the detail message as a {@link Reason}. */
    public Reason reason() {
        return new Reason(refusal, detail());
    }

    /** Returns the type of refusal, which includes a suggested fix. */
    public RefusalType refusal() {
        return refusal;
    }

    /** Returns the detail message, which is never null. */
    public String detail() {
        return String.valueOf(getMessage());
    }
}
