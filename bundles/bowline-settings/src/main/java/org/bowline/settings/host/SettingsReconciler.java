package org.bowline.settings.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.Actor;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.Presence;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.HostManagement;
import org.bowline.settings.form.BuiltInForms.Log;
import org.bowline.settings.form.BuiltInForms.ThisHost;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;
import org.bowline.settings.form.Forms;
import org.bowline.settings.state.GroupSettingStore;
import org.bowline.settings.state.HostSettingStore;
import org.bowline.settings.state.SettingStore.Stored;
import org.bowline.settings.system.PendingException;
import org.bowline.settings.system.SystemDriver;
import org.bowline.settings.system.SystemDrivers;
import org.bowline.settings.system.SystemDrivers.Reach;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies all settings to this host: to other modules through Configuration Admin, and to the operating system through
 * drivers. If one setting fails, the error is reported to the group and the others are still applied. Not thread-safe.
 */
public final class SettingsReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsReconciler.class);

    /** How often all settings are rechecked, because other programs can also modify system files. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final Group group;
    private final Presence presence;
    private final Forms forms;
    private final GroupSettingStore shared;
    private final HostSettingStore local;
    private final Configurations configurations;
    private final Map<String, SystemDriver> agent;
    private final SystemDrivers system;
    private final StateFile file;
    private AppliedSettings applied;
    private boolean failing; // avoids logging the same failure repeatedly

    /** The result of one round. */
    private static final class Outcome {
        private final Map<String, FormValues> values = new TreeMap<>();
        private final Set<String> kept = new TreeSet<>();
        private final Set<String> written = new TreeSet<>();
        private final Map<String, String> pending = new TreeMap<>();
        private final Map<String, String> failed = new TreeMap<>();
    }

    /**
     * @param folder the directory {@code data/settings}
     * @throws IOException if the record of applied settings cannot be read
     */
    public SettingsReconciler(
            Host host,
            Group group,
            Presence presence,
            Forms forms,
            GroupSettingStore shared,
            HostSettingStore local,
            Configurations configurations,
            SystemDrivers system,
            Path folder)
            throws IOException {
        this.group = group;
        this.presence = presence;
        this.forms = forms;
        this.shared = shared;
        this.local = local;
        this.configurations = configurations;
        this.agent = Map.of(
                Log.PID, (values, force) -> setLogLevel(values.one("level")),
                ThisHost.PID, (values, force) -> host.rename(values.one("name")));
        this.system = system;
        this.file = new StateFile(folder.resolve("group.json"));
        this.applied = file.readOrDelete(bytes -> Json.read(bytes, AppliedSettings.class))
                .orElse(AppliedSettings.NOTHING);
    }

    /**
     * Sets the log level. The level must be reapplied at each start, because the logging configuration is reloaded from
     * the installation directory.
     */
    private void setLogLevel(String level) throws IOException {
        configurations.amend("org.ops4j.pax.logging", "log4j2.logger.bowline.name", "org.bowline"); // for a stock Karaf
        configurations.amend("org.ops4j.pax.logging", "log4j2.logger.bowline.level", level.toUpperCase(Locale.ROOT));
    }

    /** Runs one round and returns the delay until the next. */
    public Duration round() {
        GroupView view = group.view();
        if (!view.hasState()) {
            return CHECK_INTERVAL; // the thread is woken when the group's state arrives
        }
        try {
            keepSettingsOfLastGroup(view);
            boolean completed = applyAll(view);
            failing = false;
            return completed ? CHECK_INTERVAL : Duration.ZERO;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("Cannot apply settings; retrying every few seconds: {}", e.toString());
            }
            failing = true;
            return RETRY_DELAY;
        }
    }

    /**
     * Carries the current settings over when this host leaves its group and becomes standalone. Secrets are dropped,
     * because they belong to the old group.
     */
    private void keepSettingsOfLastGroup(GroupView view) throws IOException {
        boolean left = view.voter()
                && view.hasSingleMember()
                && !applied.group().isEmpty()
                && !applied.group().equals(view.id())
                && !descendsFrom(view, applied.group());
        if (!left) {
            return;
        }
        for (Map.Entry<String, FormValues> before : applied.values().entrySet()) {
            String pid = before.getKey();
            if (!before.getValue().isEmpty() && shared.get(pid).revision() == 0) {
                shared.write(pid, Stored.NEVER, new Form.Draft(before.getValue(), Map.of()), Actor.SYSTEM);
                LOG.info("Kept the setting {} from this host's previous group", pid);
            }
        }
    }

    private static boolean descendsFrom(GroupView view, String before) {
        return view.origin().stream()
                .flatMap(takeover -> takeover.ancestors().stream())
                .anyMatch(ancestor -> ancestor.group().equals(before));
    }

    /** Returns false, without applying anything, if this host changed groups while the settings were being read. */
    private boolean applyAll(GroupView view) throws IOException {
        Map<String, Stored> all = shared.all();
        Outcome outcome = new Outcome();
        all.forEach((pid, stored) -> outcome.values.put(pid, shared.withoutSecrets(stored.values())));
        if (!group.view().id().equals(view.id())) {
            return false; // the previous site's settings must be carried over first
        }
        begin(outcome.values);
        Map<String, Stored> withoutForm = new TreeMap<>(all);
        for (Form form : forms.all()) {
            Stored stored = form.scope() == Scope.GROUP ? withoutForm.remove(form.pid()) : local.get(form.pid());
            apply(form, stored == null ? FormValues.NONE : stored.values(), outcome);
        }
        withoutForm.forEach((pid, stored) -> {
            if (!stored.values().isEmpty()) {
                outcome.pending.put(pid, "The module that provides this setting is not running on this host.");
            }
        });
        long revision = all.values().stream().mapToLong(Stored::revision).max().orElse(0);
        Reach reach = system.reach();
        SettingsReport report =
                new SettingsReport(view.id(), revision, reach, outcome.kept, outcome.pending, outcome.failed);
        presence.publish(SettingsReport.KEY, report.bytes());
        AppliedSettings next =
                new AppliedSettings(view.id(), outcome.values, outcome.failed.keySet(), Set.of(), outcome.written);
        if (!next.equals(applied)) {
            file.write(Json.bytes(next));
            applied = next;
        }
        configurations.deleteIf(forms::isExpired);
        return true;
    }

    /** Records the pending changes on disk first, so that they are reapplied in full if the agent is killed. */
    private void begin(Map<String, FormValues> values) throws IOException {
        Set<String> changed = new TreeSet<>(system.drivers().keySet());
        changed.removeIf(pid -> values.getOrDefault(pid, FormValues.NONE)
                .equals(applied.values().getOrDefault(pid, FormValues.NONE)));
        if (!changed.isEmpty() && system.reach() == Reach.OPEN) {
            applied = applied.beginning(changed);
            file.write(Json.bytes(applied));
        }
    }

    private void apply(Form form, FormValues stored, Outcome outcome) {
        FormValues set = shared.withSecrets(form, stored);
        String pid = form.pid();
        boolean force = applied.isIncomplete(pid);
        boolean failed = applied.failed().contains(pid);
        try {
            configure(form, shared.withoutSecrets(stored));
            if (agent.containsKey(pid)) {
                agent.get(pid).apply(form.effective(set), force);
            }
            if (system.drivers().containsKey(pid)) {
                applyToSystem(form, set, force, outcome);
            }
            if (failed) {
                LOG.info("Applied the setting \"{}\" after an earlier failure", form.name());
            }
        } catch (PendingException e) {
            outcome.pending.put(pid, reason(e));
        } catch (IOException | RuntimeException e) { // one failure must not block the other settings
            outcome.failed.put(pid, reason(e));
            if (!failed) {
                LOG.warn("Cannot apply the setting \"{}\"; retrying periodically", form.name(), e);
            }
        }
    }

    /** Builds a readable message. The message of a file system exception is often just a path. */
    private static String reason(Exception e) {
        if (e instanceof FileSystemException denied && HostManagement.isPermissionError(e)) {
            return "The agent needs root to write " + denied.getFile() + ". " + HostManagement.FIX;
        }
        boolean bare = e instanceof FileSystemException file && file.getReason() == null;
        return e instanceof IOException && !bare ? String.valueOf(e.getMessage()) : e.toString();
    }

    private void applyToSystem(Form form, FormValues set, boolean force, Outcome outcome) throws IOException {
        boolean inUse = !set.isEmpty() || applied.written().contains(form.pid());
        if (system.reach().allows(form.pid())) {
            if (inUse) {
                outcome.written.add(form.pid()); // removed below if the setting is cleared successfully
            }
            Objects.requireNonNull(system.drivers().get(form.pid())).apply(form.effective(set), force);
            if (set.isEmpty()) {
                outcome.written.remove(form.pid());
            }
        } else if (inUse) {
            outcome.kept.add(form.pid());
            if (applied.written().contains(form.pid())) {
                outcome.written.add(form.pid());
            }
        }
    }

    /** Omits secrets, because any module can read the values in Configuration Admin. */
    private void configure(Form form, FormValues set) throws IOException {
        if (set.isEmpty()) {
            configurations.clear(form.pid());
            return;
        }
        Map<String, Object> values = new HashMap<>();
        for (Map.Entry<String, List<String>> field : set.byField().entrySet()) {
            boolean many = form.field(field.getKey()).filter(Field::many).isPresent();
            List<String> texts = field.getValue();
            values.put(field.getKey(), many ? texts.toArray(String[]::new) : texts.get(0));
        }
        configurations.put(form.pid(), values);
    }
}
