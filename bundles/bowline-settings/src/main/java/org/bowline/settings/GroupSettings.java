package org.bowline.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.SettingChange.FieldChange;
import org.bowline.api.settings.Settings;
import org.bowline.api.settings.StaleSettingException;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.settings.files.ContentFileDriver;
import org.bowline.settings.form.BuiltInForms.ContentFiles;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;
import org.bowline.settings.form.Forms;
import org.bowline.settings.host.Configurations;
import org.bowline.settings.host.SettingsReconciler;
import org.bowline.settings.state.GroupSettingStore;
import org.bowline.settings.state.HostSettingStore;
import org.bowline.settings.state.JournalEntry;
import org.bowline.settings.state.SettingStore;
import org.bowline.settings.state.SettingStore.Stored;
import org.bowline.settings.state.StoredFieldChange;
import org.bowline.settings.system.PendingException;
import org.bowline.settings.system.SystemDrivers;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Manages shared and host-local settings. Owns the thread {@code bowline-settings}, which applies them to this host.
 */
@Component(
        immediate = true,
        service = {Settings.class, HealthCheck.class},
        configurationPid = "bowline.settings",
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = GroupSettings.Config.class)
public final class GroupSettings implements Settings, HealthCheck {
    /** The {@code system} section of {@code bowline.yaml}. */
    @ObjectClassDefinition(name = "Bowline settings")
    public @interface Config {
        @AttributeDefinition(
                name = "Apply to the operating system",
                description = "Whether the site's settings may change files outside the agent.")
        boolean apply() default false;

        @AttributeDefinition(name = "Root directory", description = "The root of the operating system's files.")
        String root() default "/";
    }

    private final Group group;
    private final Presence presence;
    private final Audit audit;
    private final Forms forms;
    private final GroupSettingStore shared;
    private final SettingViews views;
    private final ChangeListeners listeners = new ChangeListeners();
    private final ReconcileLoop loop;
    private List<Subscription> watches = List.of();
    private volatile @Nullable ContentFileDriver files;

    @Activate
    public GroupSettings(
            Config config,
            @Reference Host host,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Audit audit,
            @Reference Forms forms,
            @Reference Configurations configurations)
            throws IOException {
        this.group = group;
        this.presence = presence;
        this.audit = audit;
        this.forms = forms;
        Path folder = host.data().resolve("settings");
        shared = new GroupSettingStore(group);
        HostSettingStore local = new HostSettingStore(folder, group.view().self());
        SystemDrivers system = SystemDrivers.of(
                        config.apply(), Path.of(config.root()), host.facts().osId())
                .with(ContentFiles.PID, this::applyFiles);
        Map<Scope, SettingStore> stores = Map.of(Scope.GROUP, shared, Scope.HOST, local);
        views = new SettingViews(
                group, presence, host, forms, stores, system.drivers().keySet());
        SettingsReconciler reconciler =
                new SettingsReconciler(host, group, presence, forms, shared, local, configurations, system, folder);
        loop = new ReconcileLoop("bowline-settings", reconciler::round);
    }

    @Activate
    void start() {
        watches = List.of(
                group.watch(this::changed), forms.watch(this::changed), presence.watch(listeners::notifyListeners));
        loop.start();
    }

    @Deactivate
    void stop() {
        watches.forEach(Subscription::close);
        loop.close();
    }

    /** The reference is dynamic so that other settings remain available while the content module is being updated. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void addFiles(ContentFileDriver driver) {
        files = driver;
        driver.watch(loop::wake); // the subscription ends when the driver stops
        loop.wake();
    }

    void removeFiles(ContentFileDriver driver) {
        if (driver.equals(files)) {
            files = null;
        }
    }

    private void applyFiles(FormValues values, boolean force) throws IOException {
        ContentFileDriver driver = files;
        if (driver != null) {
            driver.apply(values, force);
        } else if (!values.all("names").isEmpty()) {
            throw new PendingException("The content module has not started.");
        }
    }

    private void changed() {
        loop.wake();
        listeners.notifyListeners();
    }

    @Override
    public List<Setting> all() {
        return views.all();
    }

    @Override
    public Map<String, List<String>> effective(String pid) throws RefusedException {
        Form form = forms.get(pid);
        return form.effective(shared.withSecrets(
                        form, views.store(form.scope()).get(pid).values()))
                .byField();
    }

    @Override
    public Plan plan(String pid, Map<String, List<String>> values) throws IOException {
        Form form = forms.get(pid);
        Stored stored = views.store(form.scope()).get(pid);
        FormValues next = draft(form, stored, values).values();
        return views.plan(form, stored, next).build();
    }

    @Override
    public boolean isAppliedNowhere(String pid) {
        return forms.find(pid).filter(this::isAppliedNowhere).isPresent();
    }

    private boolean isAppliedNowhere(Form form) {
        FormValues values = views.store(form.scope()).get(form.pid()).values();
        return views.unableToApply(form, values).size()
                == views.setting(form).hosts().size();
    }

    @Override
    public Setting change(String pid, Map<String, List<String>> values, long revision, Approval approval, Actor actor)
            throws IOException {
        return write("settings.change", pid, approval, actor, (form, stored) -> {
            if (revision != ANY_REVISION && revision != stored.revision()) {
                throw stale(form, values, revision);
            }
            return draft(form, stored, values);
        });
    }

    private Form.Draft draft(Form form, Stored stored, Map<String, List<String>> values) throws RefusedException {
        return form.draft(stored.values(), views.shown(form, stored), values);
    }

    private StaleSettingException stale(Form form, Map<String, List<String>> values, long revision) {
        Map<String, List<String>> masked = new TreeMap<>();
        values.forEach((field, requested) -> masked.put(field, form.masked(field, requested)));
        Setting current = views.setting(form);
        String detail = "%s was changed by someone else: the current revision is %d, not %d"
                .formatted(form.name(), current.revision(), revision);
        return new StaleSettingException(detail, current, masked);
    }

    @Override
    public List<SettingChange> journal() {
        return views.journal();
    }

    @Override
    public Plan planRevert(String id) throws IOException {
        JournalEntry entry = entry(id);
        Form form = forms.get(entry.pid());
        Stored stored = views.store(form.scope()).get(form.pid());
        Plan.Builder plan = views.plan(form, stored, entry.without(stored.values()));
        views.cannotRevert(form, entry).ifPresent(plan::refuse);
        return plan.build();
    }

    @Override
    public Setting revert(String id, Approval approval, Actor actor) throws IOException {
        JournalEntry entry = entry(id);
        return write("settings.revert", entry.pid(), approval, actor, (form, stored) -> {
            RefusedException.throwIf(views.cannotRevert(form, entry));
            return new Form.Draft(entry.without(stored.values()), Map.of());
        });
    }

    private JournalEntry entry(String id) throws RefusedException {
        for (Scope scope : Scope.values()) {
            for (JournalEntry entry : views.store(scope).journal()) {
                if (entry.id().equals(id)) {
                    return entry;
                }
            }
        }
        throw new RefusedException(Refusal.SETTING_UNKNOWN, "Change " + id + " is not in the journal");
    }

    /** Computes the new values from the stored ones. */
    private interface Edit {
        Form.Draft of(Form form, Stored stored) throws RefusedException;
    }

    private record Written(Form form, List<FieldChange> fields) {}

    private Setting write(String action, String pid, Approval approval, Actor actor, Edit edit) throws IOException {
        Written written = audit.call(
                actor, action, pid, () -> write(forms.get(pid), approval, actor, edit), done -> text(done.fields()));
        changed(); // the group's listeners are not called for host-local settings
        return views.setting(written.form());
    }

    /**
     * Writes the change and returns the changed fields. The list is empty if the setting already had the requested
     * values.
     */
    private Written write(Form form, Approval approval, Actor actor, Edit edit) throws IOException {
        SettingStore store = views.store(form.scope());
        return Attempt.retryOnConflict(
                () -> { // retry if another setting is changed concurrently
                    RefusedException.throwIf(store.cannotChange());
                    Stored stored = store.get(form.pid());
                    Form.Draft next = edit.of(form, stored);
                    approval.check(views.plan(form, stored, next.values()).build());
                    List<StoredFieldChange> differences = StoredFieldChange.between(stored.values(), next.values());
                    if (!differences.isEmpty()) {
                        store.write(form.pid(), stored, next, actor);
                    }
                    return new Written(form, SettingViews.fields(form, differences));
                });
    }

    private static String text(List<FieldChange> fields) {
        if (fields.isEmpty()) {
            return "No values changed";
        }
        return fields.stream()
                .map(change -> change.name() + ": " + SettingViews.describe(change))
                .collect(Collectors.joining("; "));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }

    @Override
    public String name() {
        return "settings";
    }

    @Override
    public List<String> tags() {
        return List.of("system");
    }

    /** Reports a setting that this host could not apply, or a form that was ignored. */
    @Override
    public Optional<Reason> problem() {
        return views.hosts().faults().entrySet().stream()
                .findFirst()
                .map(fault -> {
                    String name = forms.find(fault.getKey()).map(Form::name).orElse(fault.getKey());
                    return new Reason(
                            "The setting \"" + name + "\" could not be applied on this host: " + fault.getValue(),
                            "Fix the cause, or change the setting on the Configuration page.");
                })
                .or(() -> forms.problems().stream()
                        .findFirst()
                        .map(problem -> new Reason(
                                "A settings form was ignored. " + problem,
                                "Update or remove the plug-in that registers the form.")));
    }
}
