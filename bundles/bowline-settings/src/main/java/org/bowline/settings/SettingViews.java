package org.bowline.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.peers.Presence;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.OnHost;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.SettingChange.FieldChange;
import org.bowline.api.settings.SettingPlan;
import org.bowline.settings.form.BuiltInForms.ThisHost;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.FormValues;
import org.bowline.settings.form.Forms;
import org.bowline.settings.host.HostSettingsReports;
import org.bowline.settings.state.JournalEntry;
import org.bowline.settings.state.SettingStore;
import org.bowline.settings.state.SettingStore.Stored;
import org.bowline.settings.state.StoredFieldChange;

/** Settings and their journal as people see them. Safe for use by any thread; no call waits. */
record SettingViews(Group group, Presence presence, Host host, Forms forms, Map<Scope, SettingStore> stores) {

    SettingStore store(Scope scope) {
        return Objects.requireNonNull(stores.get(scope));
    }

    List<Setting> all() {
        HostSettingsReports hosts = hosts();
        return forms.all().stream().map(form -> setting(form, hosts)).toList();
    }

    Setting setting(Form form) {
        return setting(form, hosts());
    }

    HostSettingsReports hosts() {
        return HostSettingsReports.now(group, presence);
    }

    private Setting setting(Form form, HostSettingsReports hosts) {
        Stored stored = store(form.scope()).get(form.pid());
        return new Setting(
                form.pid(),
                form.name(),
                form.help(),
                form.scope(),
                form.fields(),
                shown(form, stored),
                stored.revision(),
                store(form.scope()).cannotChange(),
                hosts.with(form, stored.revision()));
    }

    /** The values of all fields. Where nothing is set for this host, they are what the host uses now. */
    Map<String, List<String>> shown(Form form, Stored stored) {
        Map<String, List<String>> values = new HashMap<>();
        if (form.pid().equals(ThisHost.PID)) {
            values.putAll(thisHost());
        }
        values.putAll(stored.values().byField());
        return form.shown(new FormValues(values));
    }

    private Map<String, List<String>> thisHost() {
        HostFacts facts = host.facts();
        Stream<String> transports = facts.endpoints().stream()
                .map(endpoint -> endpoint.transport() + " " + endpoint.port())
                .distinct();
        return Map.of(
                "name", List.of(facts.name()),
                "addresses", facts.addresses(),
                "ports",
                        Stream.concat(Stream.of("ui " + facts.uiPort()), transports)
                                .toList(),
                "transports", host.transports(),
                "data", List.of(host.data().toString()),
                "identity", List.of(group.view().self().value()));
    }

    SettingPlan plan(Form form, List<StoredFieldChange> differences, Optional<Reason> refused) {
        Setting setting = setting(form);
        return new SettingPlan(
                form.pid(),
                form.name(),
                setting.revision(),
                fields(form, differences),
                setting.hosts().stream().map(OnHost::name).toList(),
                refused.or(setting::cannotChange));
    }

    static List<FieldChange> fields(Form form, List<StoredFieldChange> differences) {
        return differences.stream()
                .map(one -> new FieldChange(
                        one.field(),
                        form.field(one.field()).map(field -> field.name()).orElse(one.field()),
                        form.masked(one.field(), one.from()),
                        form.masked(one.field(), one.to())))
                .toList();
    }

    /** Both journals by time; each keeps its own order, whatever the clocks say. */
    List<SettingChange> journal() {
        List<JournalEntry> shared = new ArrayList<>(store(Scope.GROUP).journal());
        List<JournalEntry> own = new ArrayList<>(store(Scope.HOST).journal());
        GroupView view = group.view();
        List<SettingChange> merged = new ArrayList<>();
        while (!shared.isEmpty() || !own.isEmpty()) {
            boolean first = own.isEmpty()
                    || !shared.isEmpty()
                            && shared.get(0).time().isAfter(own.get(0).time());
            JournalEntry line = (first ? shared : own).remove(0);
            forms.find(line.pid()).ifPresent(form -> merged.add(change(form, line, view)));
        }
        return merged;
    }

    private SettingChange change(Form form, JournalEntry line, GroupView view) {
        return new SettingChange(
                line.id(),
                form.pid(),
                form.name(),
                form.scope(),
                fields(form, line.differences()),
                line.actor(),
                line.host(),
                view.name(line.host()),
                line.time(),
                cannotRevert(form, line).or(() -> store(form.scope()).cannotChange()));
    }

    /**
     * Why a change cannot be reverted: its values were changed again, or the values before it do not go with the other
     * fields.
     */
    Optional<Reason> cannotRevert(Form form, JournalEntry line) {
        Stored stored = store(form.scope()).get(form.pid());
        return line.differences().stream()
                .filter(one -> !stored.values().all(one.field()).equals(one.to()))
                .findFirst()
                .map(one -> new Reason(Refusal.STALE_REVISION, form.name() + " was changed again since"))
                .or(() -> form.unfit(line.without(stored.values())));
    }
}
