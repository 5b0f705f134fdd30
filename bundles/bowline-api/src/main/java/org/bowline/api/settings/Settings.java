package org.bowline.api.settings;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What can be set on this site. A setting is wholly the group's or wholly this host's: the group's are changed on a
 * leader and reach every host, this host's are changed here and stay here.
 *
 * <p>Values are lists of texts by field: a field that does not take several has one or none. Secrets are never shown: a
 * field that holds one has the value {@link #MASK}, and whoever sends that back leaves the secret as it is.
 *
 * <p>Safe for use by any thread. What reads does not wait; what changes waits for the disk, and for the group's commit
 * where the setting is the group's.
 */
@ProviderType
public interface Settings {
    /** Shown instead of each secret. */
    String MASK = "********";

    /** Instead of a revision that was read: overwrites any value. */
    long WHATEVER = -1;

    /**
     * The slice of the group that holds the texts of secrets, for whoever shows slices: its values are for nobody to
     * see.
     */
    String SECRETS = "settings-secrets";

    /** All settings: the group's first, then this host's. */
    List<Setting> all();

    /**
     * The values of a setting, with defaults and with the texts of its secrets. It is for the module that applies the
     * setting, which must not show or log them. {@link #watch} reports when they may have changed.
     *
     * @throws RefusedException {@code SETTING_UNKNOWN}; {@code BEING_UPDATED}, like all methods that take a PID, during
     *     the first minute after its {@link SettingsForm} was unregistered
     * @since 1.1
     */
    Map<String, List<String>> effective(String pid) throws RefusedException;

    /**
     * What a change would do.
     *
     * @param values as for {@link #change}
     * @throws org.bowline.api.RefusedException {@code SETTING_UNKNOWN}, {@code SETTING_INVALID}
     */
    SettingPlan plan(String pid, Map<String, List<String>> values) throws IOException;

    /**
     * Changes a setting. No effect if nothing differs.
     *
     * @param pid names the setting
     * @param values of the fields that are to change; an empty list sets a field back to its default
     * @param revision of the setting as whoever wants the change has read it, or {@link #WHATEVER}
     * @return the setting as it is now
     * @throws StaleSettingException if somebody else has changed it since; it holds both versions
     * @throws org.bowline.api.RefusedException {@code SETTING_UNKNOWN}, {@code SETTING_INVALID},
     *     {@code SETTING_IN_FILE}, {@code USE_THE_LEADER} for one of the group's on a host that does not lead, or as
     *     the group's commit
     */
    Setting change(String pid, Map<String, List<String>> values, long revision, Actor actor) throws IOException;

    /** The last changes, the newest first: 500 of the group's and 500 of this host's at most. */
    List<SettingChange> journal();

    /**
     * What taking a change back would do.
     *
     * @param id of the {@link SettingChange}
     * @throws org.bowline.api.RefusedException {@code SETTING_UNKNOWN} if it is not in the journal
     */
    SettingPlan planRevert(String id) throws IOException;

    /**
     * Sets back what a change has set; that is a change like any other.
     *
     * @throws org.bowline.api.RefusedException {@code STALE_REVISION} if what it has set was changed again since, or as
     *     {@link #change}
     */
    Setting revert(String id, Actor actor) throws IOException;

    /** Calls back after a setting, its state on a host, or the list of forms has changed; must not block. */
    Subscription watch(Runnable changed);
}
