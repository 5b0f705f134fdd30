package org.bowline.site.targets;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.site.file.SiteDefinition;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteStatusSource;
import org.bowline.spi.rest.Role;

/** The backup schedule. It works only once it has written a backup, because its disk may be missing. */
record BackupTarget(SettingTarget setting, SiteStatusSource status) implements Target {
    @Override
    public String id() {
        return setting.id();
    }

    @Override
    public String name() {
        return setting.name();
    }

    @Override
    public Comparison compare() throws IOException {
        return setting.compare();
    }

    @Override
    public void require(Role role) throws RefusedException {
        setting.require(role);
    }

    @Override
    public Plan plan(Actor actor) throws IOException {
        Comparison values = compare();
        boolean moves = differs(values, "host") || differs(values, "directory");
        boolean isOff = "".equals(values.desired().get("directory"));
        Plan.Builder plan = Plan.titled(
                        moves && !isOff ? "Schedule backups, and wait for the first one" : "Change the backup schedule")
                .include(setting.plan(actor));
        if (!moves && differs(values, "publicKeys")) {
            plan.warning("The new keys apply from the next backup. Keep the old private key for the existing ones");
        }
        return plan.build();
    }

    private static boolean differs(Comparison values, String field) {
        return !Objects.equals(values.current().get(field), values.desired().get(field));
    }

    @Override
    public void start(Approval approval, Actor actor) throws IOException {
        setting.start(approval, actor);
    }

    @Override
    public boolean isBusy() {
        return awaited().isPresent() && unreachableWriter().isEmpty();
    }

    @Override
    public boolean changesOneAtATime() {
        return setting.changesOneAtATime();
    }

    @Override
    public Optional<String> awaited() {
        return summary()
                .filter(backups -> backups.state() == AreaSummary.State.BUSY)
                .map(AreaSummary::detail);
    }

    @Override
    public Optional<String> problem() {
        return summary()
                .filter(backups -> backups.state().needsAttention())
                .map(AreaSummary::detail)
                .or(() -> awaited().isPresent() ? unreachableWriter() : Optional.empty());
    }

    /** The backup module would report that only after half an interval. */
    private Optional<String> unreachableWriter() {
        List<String> writer = SettingTarget.valuesOf(setting.settings(), SiteDefinition.BACKUP, "host");
        return setting.pairing().hosts().stream()
                .filter(host -> writer.contains(host.name()) && !Targets.isReachable(host))
                .findFirst()
                .map(host -> host.name() + " cannot write the backup, because it is unreachable");
    }

    private Optional<AreaSummary> summary() {
        return status.read().areas().stream()
                .filter(area -> area.area() == AreaSummary.Area.BACKUPS)
                .findFirst();
    }
}
