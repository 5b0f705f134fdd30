package org.bowline.testkit;

import java.util.Optional;
import org.bowline.testkit.OperationHistory.Effect;

/** Models a single value that hosts share, and defines its operations for use in an {@link OperationHistory}. */
public final class SharedRegister {
    /** The initial value. */
    public static final String NOTHING = "";

    private SharedRegister() {}

    /** An unconditional write. */
    public static Effect<String> write(String value) {
        return now -> Optional.of(value);
    }

    /** A successful compare-and-set. */
    public static Effect<String> swap(String expected, String value) {
        return now -> now.equals(expected) ? Optional.of(value) : Optional.empty();
    }

    /** A compare-and-set that failed because the value differed. */
    public static Effect<String> refused(String expected) {
        return now -> now.equals(expected) ? Optional.empty() : Optional.of(now);
    }

    /** A read that returned the given value. */
    public static Effect<String> read(String value) {
        return swap(value, value);
    }
}
