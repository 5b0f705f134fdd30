package org.bowline.settings.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
 * its drivers. If one setting fails, the others are applied all the same, and the group is told the reason. One thread.
 */
public final class SettingsReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsReconciler.class);

    /** Everything is checked again after this time, because others write files of the system too. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    private final Group group;
    private final Presence presence;
    private final Forms forms;
    private final GroupSettingStore shared;
    private final HostSettingStore own;
    private final Configurations configurations;
    private final Map<String, SystemDriver> agent;
    private final SystemDrivers system;
    private final StateFile file;
    private AppliedSettings memory;
    private boolean failing; // so that the log says it only once

    /** The result of one round. */
    private static final class Outcome {
        private final Map<String, FormValues> values = new TreeMap<>();
        private final Set<String> kept = new TreeSet<>();
        private final Set<String> written = new TreeSet<>();
        private final Map<String, String> pending = new TreeMap<>();
        private final Map<String, String> failed = new TreeMap<>();
    }

    /**
     * @param folder {@code data/settings}
     * @throws IOException if what this host remembers cannot be read
     */
    public SettingsReconciler(
            Host host,
            Group group,
            Presence presence,
            Forms forms,
            GroupSettingStore shared,
            HostSettingStore own,
            Configurations configurations,
            SystemDrivers system,
            Path folder)
            throws IOException {
        this.group = group;
        this.presence = presence;
        this.forms = forms;
        this.shared = shared;
        this.own = own;
        this.configurations = configurations;
        this.agent = Map.of(
                Log.PID, (values, again) -> setLogLevel(values.one("level")),
                ThisHost.PID, (values, again) -> host.rename(values.one("name")));
        this.system = system;
        this.file = new StateFile(folder.resolve("group.json"));
        this.memory = file.readOrDrop(bytes -> Json.read(bytes, AppliedSettings.class))
                .orElse(AppliedSettings.NOTHING);
    }

    /** The configuration of the log is a file of the product, read at every start, so the level is set again. */
    private void setLogLevel(String level) throws IOException {
        configurations.amend("org.ops4j.pax.logging", "log4j2.logger.bowline.name", "org.bowline"); // for a stock Karaf
        configurations.amend("org.ops4j.pax.logging", "log4j2.logger.bowline.level", level.toUpperCase(Locale.ROOT));
    }

    /** One round; answers the time until the next is due. */
    public Duration round() {
        GroupView view = group.view();
        if (!view.known()) {
            return PAUSE; // the group wakes this thread when it is fed
        }
        try {
            keepSettingsOfLastGroup(view);
            boolean whole = applyAll(view);
            failing = false;
            return whole ? PAUSE : Duration.ZERO;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("Settings are tried again every few seconds: {}", e.toString());
            }
            failing = true;
            return RETRY_PAUSE;
        }
    }

    /**
     * A host that has left its group is in a new group without settings. It keeps those that are in effect, except for
     * secrets, because they belong to the old group.
     */
    private void keepSettingsOfLastGroup(GroupView view) throws IOException {
        boolean left = view.voter()
                && view.alone()
                && !memory.group().isEmpty()
                && !memory.group().equals(view.id())
                && !cameFrom(view, memory.group());
        if (!left) {
            return;
        }
        for (Map.Entry<String, FormValues> before : memory.values().entrySet()) {
            String pid = before.getKey();
            if (!before.getValue().isEmpty() && shared.get(pid).revision() == 0) {
                shared.write(pid, Stored.NEVER, new Form.Draft(before.getValue(), Map.of()), Actor.SYSTEM);
                LOG.info("{}: as in the group that this host has left", pid);
            }
        }
    }

    private static boolean cameFrom(GroupView view, String before) {
        return view.origin().stream()
                .flatMap(takeover -> takeover.ancestors().stream())
                .anyMatch(ancestor -> ancestor.group().equals(before));
    }

    /** Answers false if this host came to another group while it read the settings: then nothing was applied. */
    private boolean applyAll(GroupView view) throws IOException {
        Map<String, Stored> all = shared.all();
        Outcome outcome = new Outcome();
        all.forEach((pid, stored) -> outcome.values.put(pid, shared.withoutSecrets(stored.values())));
        if (!group.view().id().equals(view.id())) {
            return false; // the settings of the last group have to be kept first
        }
        begin(outcome.values);
        Map<String, Stored> withoutForm = new TreeMap<>(all);
        for (Form form : forms.all()) {
            Stored stored = form.scope() == Scope.GROUP ? withoutForm.remove(form.pid()) : own.get(form.pid());
            apply(form, stored == null ? FormValues.NONE : stored.values(), outcome);
        }
        withoutForm.forEach((pid, stored) -> {
            if (!stored.values().isEmpty()) {
                outcome.pending.put(pid, "Its module is not running on this host.");
            }
        });
        long revision = all.values().stream().mapToLong(Stored::revision).max().orElse(0);
        Reach reach = system.reach();
        SettingsReport report =
                new SettingsReport(view.id(), revision, reach, outcome.kept, outcome.pending, outcome.failed);
        presence.say(SettingsReport.KEY, report.bytes());
        AppliedSettings next =
                new AppliedSettings(view.id(), outcome.values, outcome.failed.keySet(), Set.of(), outcome.written);
        if (!next.equals(memory)) {
            file.write(Json.bytes(next));
            memory = next;
        }
        configurations.deleteIf(forms::isGone);
        return true;
    }

    /** Noted on the disk first: if the agent is killed on the way, it applies all of them again. */
    private void begin(Map<String, FormValues> values) throws IOException {
        Set<String> changed = new TreeSet<>(system.drivers().keySet());
        changed.removeIf(pid ->
                values.getOrDefault(pid, FormValues.NONE).equals(memory.values().getOrDefault(pid, FormValues.NONE)));
        if (!changed.isEmpty() && system.reach() == Reach.OPEN) {
            memory = memory.beginning(changed);
            file.write(Json.bytes(memory));
        }
    }

    private void apply(Form form, FormValues stored, Outcome outcome) {
        FormValues set = shared.opened(form, stored);
        String pid = form.pid();
        boolean again = memory.isIncomplete(pid);
        boolean failed = memory.failed().contains(pid);
        try {
            configure(form, shared.withoutSecrets(stored));
            if (agent.containsKey(pid)) {
                agent.get(pid).apply(form.effective(set), again);
            }
            if (system.drivers().containsKey(pid)) {
                toSystem(form, set, again, outcome);
            }
            if (failed) {
                LOG.info("{}: applied now", form.name());
            }
        } catch (PendingException e) {
            outcome.pending.put(pid, reason(e));
        } catch (IOException | RuntimeException e) { // the other settings do not wait for this one
            outcome.failed.put(pid, reason(e));
            if (!failed) {
                LOG.warn("{}: not applied, and tried again every now and then", form.name(), e);
            }
        }
    }

    /** For people: what Java says of a file is often its path alone. */
    private static String reason(Exception e) {
        if (e instanceof AccessDeniedException denied) {
            return "The agent may not write " + denied.getFile() + ": run it as root";
        }
        boolean bare = e instanceof FileSystemException file && file.getReason() == null;
        return e instanceof IOException && !bare ? String.valueOf(e.getMessage()) : e.toString();
    }

    private void toSystem(Form form, FormValues set, boolean again, Outcome outcome) throws IOException {
        boolean there = !set.isEmpty() || memory.written().contains(form.pid());
        if (system.reaches(form.pid())) {
            if (there) {
                outcome.written.add(form.pid()); // unless it is gone below
            }
            system.drivers().get(form.pid()).apply(form.effective(set), again);
            if (set.isEmpty()) {
                outcome.written.remove(form.pid());
            }
        } else if (there) {
            outcome.kept.add(form.pid());
            if (memory.written().contains(form.pid())) {
                outcome.written.add(form.pid());
            }
        }
    }

    /** Secrets are left out, because Configuration Admin stores them on the disk and shows them to everybody. */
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
