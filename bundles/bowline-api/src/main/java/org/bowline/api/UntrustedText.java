package org.bowline.api;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Sanitises text from other hosts before it is shown to users or passed to scripts. */
public final class UntrustedText {
    private UntrustedText() {}

    /** Returns whether the text is free of unpaired surrogates. */
    public static boolean isWellFormed(String text) {
        return text.equals(wellFormed(text));
    }

    /**
     * Replaces each unpaired surrogate with a question mark. Truncating a string can leave such a surrogate, and many
     * JSON parsers then reject the whole document. Returns an empty string for null.
     */
    public static String wellFormed(@Nullable String text) {
        return text == null ? "" : new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
