package org.bowline.settings.form;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.ChangeListeners;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.settings.SettingsForm;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The whiteboard of {@link SettingsForm}s. Thread-safe. */
@Component(service = Forms.class)
public final class Forms {
    /** How long a form may be missing because its module is being replaced: twice the installer's time limit. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(Forms.class);

    private final ChangeListeners listeners = new ChangeListeners();
    private final LongSupplier nanoTime;
    private final long started;
    private final Map<SettingsForm, Form> registered = new LinkedHashMap<>(); // the oldest first
    private final Map<SettingsForm, String> invalid = new LinkedHashMap<>();
    private final Map<String, Long> removed = new HashMap<>(); // nano time by PID

    public Forms() {
        this(System::nanoTime);
    }

    /** @param nanoTime a monotonic clock */
    public Forms(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
        BuiltInForms.ALL.forEach(this::addForm);
    }

    /** Adds a form. If another one has its PID, it is used only after that one was removed. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void addForm(SettingsForm service) {
        synchronized (this) {
            try {
                registered.put(service, MetatypeReader.read(service));
            } catch (IOException | RuntimeException e) {
                LOG.error("The settings form {} is invalid", service.getClass().getName(), e);
                invalid.put(service, service.getClass().getName() + " is invalid: " + e.getMessage());
            }
        }
        listeners.wake();
    }

    /** Removes a form. Its values stay stored. */
    public void removeForm(SettingsForm service) {
        synchronized (this) {
            invalid.remove(service);
            Form form = registered.remove(service);
            if (form != null) {
                removed.put(form.pid(), nanoTime.getAsLong());
            }
        }
        listeners.wake();
    }

    /** Calls back after a form was added or removed. */
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }

    /** The group's forms, then this host's; in each, the built-in ones first, and the others by name. */
    public synchronized List<Form> all() {
        Map<String, Form> byPid = new LinkedHashMap<>();
        registered.values().forEach(form -> byPid.putIfAbsent(form.pid(), form));
        List<Form> all = new ArrayList<>(byPid.values());
        all.subList(BuiltInForms.ALL.size(), all.size()).sort(Comparator.comparing(Form::name));
        all.sort(Comparator.comparing(Form::scope));
        return all;
    }

    /** The form of a setting; empty if no module on this host has it now. */
    public synchronized Optional<Form> find(String pid) {
        return registered.values().stream()
                .filter(form -> form.pid().equals(pid))
                .findFirst();
    }

    /**
     * The form of a setting.
     *
     * @throws RefusedException {@code SETTING_UNKNOWN}, or {@code BEING_UPDATED} if it was removed only recently
     */
    public synchronized Form get(String pid) throws RefusedException {
        return find(pid)
                .orElseThrow(() -> removed.containsKey(pid) && !isGone(pid)
                        ? new RefusedException(
                                Refusal.BEING_UPDATED, "The module of " + pid + " is being replaced or removed")
                        : new RefusedException(Refusal.SETTING_UNKNOWN, "No setting is called " + pid));
    }

    /** Whether a form has been missing for longer than the start or the replacement of its module can explain. */
    public synchronized boolean isGone(String pid) {
        return find(pid).isEmpty() && nanoTime.getAsLong() - removed.getOrDefault(pid, started) > GRACE.toNanos();
    }

    /** Why registered forms are ignored, one sentence for each. */
    public synchronized List<String> problems() {
        List<String> problems = new ArrayList<>(invalid.values());
        Map<String, String> owners = new HashMap<>();
        registered.forEach((service, form) -> {
            String name = service.getClass().getName();
            String owner = owners.putIfAbsent(form.pid(), name);
            if (owner != null) {
                problems.add(name + " claims the PID " + form.pid() + ", which belongs to " + owner);
            }
        });
        return problems;
    }
}
