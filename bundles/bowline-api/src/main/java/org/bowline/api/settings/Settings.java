package org.bowline.api.settings;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reads and changes settings. Each setting is either shared or host-local. Shared settings are changed on a leader and
 * are replicated to every host; host-local settings are changed on the host itself and stay there.
 *
 * <p>Values are lists of strings, keyed by field id. A single-valued field has at most one element. Secrets are never
 * shown: a secret field has the value {@link #MASK}, and submitting that value leaves the secret unchanged.
 *
 * <p>Thread-safe. Reads never block. Changes block on disk I/O, and changes to shared settings also wait for the
 * group's commit.
 */
@ProviderType
public interface Settings {
    /** The placeholder that is shown in place of a secret. */
    String MASK = "********";

    /** A special revision that skips the conflict check and overwrites any value. */
    long ANY_REVISION = -1;

    /** The name of the slice that stores secrets. Tools that display slices must never show its values. */
    String SECRETS = "settings-secrets";

    /** Returns all settings, with the shared settings first. */
    List<Setting> all();

    /**
     * Returns the values of a setting, including defaults and unmasked secrets. It is intended for the module that
     * applies the setting, which must not show or log the secrets. {@link #watch} reports when the values may have
     * changed.
     *
     * @throws RefusedException {@code SETTING_UNKNOWN}, or {@code BEING_UPDATED} if the {@link SettingsForm} was
     *     unregistered less than a minute ago. Any method that takes a PID can throw the latter
     * @since 1.1
     */
    Map<String, List<String>> effective(String pid) throws RefusedException;

    /**
     * Returns the effects of a change without applying it.
     *
     * @param values see {@link #change}
     * @throws org.bowline.api.RefusedException {@code SETTING_UNKNOWN} or {@code SETTING_INVALID}
     */
    Plan plan(String pid, Map<String, List<String>> values) throws IOException;

    /**
     * Changes a setting. Has no effect if the values are unchanged.
     *
     * @param pid the PID of the setting
     * @param values the new values of the fields to change; an empty list resets a field to its default
     * @param revision the revision of the setting that the caller last read, or {@link #ANY_REVISION}
     * @return the updated setting
     * @throws StaleSettingException if the setting has changed since that revision; the exception contains both
     *     versions
     * @throws org.bowline.api.RefusedException {@code SETTING_UNKNOWN}, {@code SETTING_INVALID},
     *     {@code SETTING_IN_FILE}, {@code PLAN_CHANGED}, {@code USE_THE_LEADER} for a shared setting on a follower, or
     *     if the group refuses the commit
     */
    Setting change(String pid, Map<String, List<String>> values, long revision, Approval approval, Actor actor)
            throws IOException;

    /** Changes a setting without a confirmed plan. */
    default Setting change(String pid, Map<String, List<String>> values, long revision, Actor actor)
            throws IOException {
        return change(pid, values, revision, Approval.ANY, actor);
    }

    /**
     * Returns whether every affected host reports that it cannot apply the setting's current values. Returns false for
     * an unknown setting.
     */
    boolean isAppliedNowhere(String pid);

    /** Returns recent changes, newest first: up to 500 for shared settings and 500 for host-local settings. */
    List<SettingChange> journal();

    /**
     * Returns the effects of reverting a change, without reverting it.
     *
     * @param id the id of the {@link SettingChange}
     * @throws org.bowline.api.RefusedException {@code SETTING_UNKNOWN} if the change is not in the journal
     */
    Plan planRevert(String id) throws IOException;

    /**
     * Reverts a change. The revert is recorded as a new change.
     *
     * @throws org.bowline.api.RefusedException {@code STALE_REVISION} if the same fields have since been changed again,
     *     or for the same reasons as {@link #change}
     */
    Setting revert(String id, Approval approval, Actor actor) throws IOException;

    /** Registers a listener for changes to a setting, its state on a host, or the list of forms. It must not block. */
    Subscription watch(Runnable changed);
}
