package org.bowline.api;

import java.io.IOException;
import java.util.Optional;

/** Something was refused for a named reason, and nothing was changed. */
public class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final RefusalType refusal;

    /**
     * @param refusal the named cause
     * @param detail what exactly stood in the way, a sentence for people, without any secret
     */
    public RefusedException(RefusalType refusal, String detail) {
        super(detail);
        this.refusal = refusal;
    }

    public RefusedException(RefusalType refusal, String detail, Throwable cause) {
        super(detail, cause);
        this.refusal = refusal;
    }

    public RefusedException(Reason reason) {
        this(reason.refusal(), reason.detail());
    }

    /** Refuses for that reason, if there is one. */
    public static void throwIf(Optional<Reason> reason) throws RefusedException {
        if (reason.isPresent()) {
            throw new RefusedException(reason.get());
        }
    }

    /** The cause and what stood in the way. */
    public Reason reason() {
        return new Reason(refusal, detail());
    }

    /** The named cause, with its fix. */
    public RefusalType refusal() {
        return refusal;
    }

    /** What exactly stood in the way; never null. */
    public String detail() {
        return String.valueOf(getMessage());
    }
}
