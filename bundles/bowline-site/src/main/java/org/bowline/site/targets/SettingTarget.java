package org.bowline.site.targets;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Settings;
import org.bowline.site.file.SiteDefinition.SharedSetting;
import org.bowline.site.file.SiteRefusals;
import org.bowline.spi.rest.Role;

/** Some fields of a shared setting. */
record SettingTarget(Settings settings, Pairing pairing, SharedSetting desired) implements Target {
    @Override
    public String id() {
        return "setting/" + desired.pid();
    }

    @Override
    public String name() {
        return find().map(Setting::name).orElse(desired.pid());
    }

    private Optional<Setting> find() {
        return find(settings, desired.pid());
    }

    private static Optional<Setting> find(Settings settings, String pid) {
        return settings.all().stream()
                .filter(setting -> setting.pid().equals(pid))
                .findFirst();
    }

    /** Returns the present values of a field that is not secret; none if its module is not running. */
    static List<String> valuesOf(Settings settings, String pid, String field) {
        return find(settings, pid).map(setting -> setting.values().get(field)).orElse(List.of());
    }

    @Override
    public Comparison compare() throws IOException {
        Map<String, List<String>> effective = settings.effective(desired.pid());
        Setting setting =
                find().orElseThrow(() -> new RefusedException(Refusal.BEING_UPDATED, name() + " is not available"));
        if (setting.scope() != Setting.Scope.GROUP) {
            throw new RefusedException(SiteRefusals.INVALID, setting.name() + " is not a shared setting");
        }
        Map<String, String> current = new TreeMap<>();
        Map<String, String> wanted = new TreeMap<>();
        Map<String, String> defaults = new TreeMap<>();
        boolean differs = false;
        for (Map.Entry<String, List<String>> entry : desired.values().entrySet()) {
            Setting.Field field = field(setting, entry.getKey(), entry.getValue());
            List<String> values = entry.getValue().isEmpty() ? field.defaults() : entry.getValue();
            boolean secret = field.type() == Setting.Type.SECRET && !values.isEmpty();
            current.put(field.id(), String.join(", ", setting.values().getOrDefault(field.id(), List.of())));
            wanted.put(field.id(), secret ? Settings.MASK : String.join(", ", values));
            defaults.put(field.id(), String.join(", ", field.defaults()));
            boolean keepsSecret = secret && values.contains(Settings.MASK);
            differs |= !keepsSecret && !values.equals(effective.getOrDefault(field.id(), List.of()));
        }
        return Comparison.of(current, wanted, differs).withDefaults(defaults);
    }

    /** Only the site knows which fields of a plug-in are secret. */
    private Setting.Field field(Setting setting, String id, List<String> values) throws RefusedException {
        Setting.Field field = setting.fields().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> new RefusedException(Refusal.SETTING_INVALID, setting.pid() + " has no field " + id));
        boolean secret = field.type() == Setting.Type.SECRET;
        if (!values.isEmpty() && secret != desired.secrets().containsKey(id)) {
            throw new RefusedException(
                    SiteRefusals.INVALID,
                    "%s of %s %s come from a secret variable"
                            .formatted(id, setting.pid(), secret ? "must" : "must not"));
        }
        return field;
    }

    @Override
    public void require(Role role) throws RefusedException {
        role.require(Role.ADMIN, "Changing the setting " + name());
    }

    @Override
    public Plan plan(Actor actor) throws IOException {
        return settings.plan(desired.pid(), desired.values());
    }

    @Override
    public void start(Approval approval, Actor actor) throws IOException {
        settings.change(desired.pid(), desired.values(), Settings.ANY_REVISION, approval, actor);
    }

    @Override
    public boolean isBusy() {
        return awaited().isPresent();
    }

    /** The new values may be what a host needs to apply the setting. */
    @Override
    public boolean changesOneAtATime() {
        return false;
    }

    /** An unreachable host applies the setting when it returns. */
    @Override
    public Optional<String> awaited() {
        Set<HostId> reachable = pairing.hosts().stream()
                .filter(Targets::isReachable)
                .map(HostRow::id)
                .collect(Collectors.toSet());
        return hostsIn(Setting.State.PENDING)
                .filter(host -> reachable.contains(host.host()))
                .findFirst()
                .map(host -> "%s has not applied the setting %s yet. %s"
                        .formatted(host.name(), name(), host.reason())
                        .strip());
    }

    @Override
    public Optional<String> problem() {
        return hostsIn(Setting.State.FAILED)
                .findFirst()
                .map(host -> "%s cannot apply the setting %s: %s".formatted(host.name(), name(), host.reason()));
    }

    private Stream<Setting.HostStatus> hostsIn(Setting.State state) {
        return find().stream().flatMap(setting -> setting.hosts().stream()).filter(host -> host.state() == state);
    }

    @Override
    public boolean mayBeResolvedBy(Target earlier, Reason refusal) {
        boolean unknownField = find().stream()
                .anyMatch(setting ->
                        !setting.values().keySet().containsAll(desired.values().keySet()));
        return earlier instanceof ReleaseTarget && (refusal.is(Refusal.SETTING_UNKNOWN) || unknownField);
    }

    @Override
    public Plan outline() {
        Plan.Builder plan = Plan.titled("Change " + name());
        desired.values().forEach((field, values) -> {
            boolean secret = desired.secrets().containsKey(field);
            plan.change(field, secret ? Settings.MASK : String.join(", ", values));
        });
        return plan.build();
    }

    @Override
    public Set<String> secrets() {
        return Set.copyOf(desired.secrets().values());
    }

    @Override
    public Set<String> missingSecrets() {
        Map<String, List<String>> current = find().map(Setting::values).orElse(Map.of());
        Set<String> missing = new TreeSet<>();
        desired.secrets().forEach((field, variable) -> {
            boolean given = !List.of(Settings.MASK).equals(desired.values().get(field));
            if (!given && current.getOrDefault(field, List.of()).isEmpty()) {
                missing.add(variable);
            }
        });
        return missing;
    }
}
