package org.bowline.api.settings;

import java.util.List;
import java.util.Map;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/** Thrown when someone else changed a setting after the caller read it. Nothing was overwritten. */
public class StaleSettingException extends RefusedException {
    private static final long serialVersionUID = 1L;

    private final transient Setting current;
    private final transient Map<String, List<String>> requested;

    /**
     * Creates an exception with both versions of the setting.
     *
     * @param detail a human-readable description of the conflict
     * @param current the current setting
     * @param requested the requested values, with secrets masked
     */
    public StaleSettingException(String detail, Setting current, Map<String, List<String>> requested) {
        super(Refusal.STALE_REVISION, detail);
        this.current = current;
        this.requested = Map.copyOf(requested);
    }

    /** Returns the current setting. */
    public Setting current() {
        return current;
    }

    /** Returns the requested values, with secrets masked. */
    public Map<String, List<String>> requested() {
        return requested;
    }
}
