package org.bowline.applications.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.content.Image;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.Difference;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.values.Values;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.ObjectKey;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;

/** Collects the findings of one plan, and compares the two versions. Performs no I/O. Not thread-safe. */
final class PlanBuilder {
    private static final int SHORT_DIGEST = 12; // hex digits

    private final Action action;
    private final ReleaseName release;
    private final Revision from;

    /** The volumes, warnings and refusals, which are collected before the version and thus the title are known. */
    private final Plan.Builder findings = Plan.titled("Findings").section("Volumes");

    private boolean stopped;

    /** Starts a plan that replaces the given revision, which is {@link Revision#NONE} if nothing is installed. */
    PlanBuilder(Action action, ReleaseState state, Revision from) {
        this.action = action;
        this.from = from;
        release = state.application().release();
        // These two stand for the current values, whose secrets must not enter the fingerprint.
        state.revisions().stream().findFirst().ifPresent(newest -> basedOn(newest.uid()));
        state.application().last().ifPresent(last -> basedOn(last.request().id()));
        if (state.revisions().stream().anyMatch(Stored::isPending)) {
            warn(
                    "Another Helm client is changing this release, or was interrupted. Its change will be marked as failed");
        }
    }

    ReleaseName release() {
        return release;
    }

    Action action() {
        return action;
    }

    Revision from() {
        return from;
    }

    /** Refuses the plan. The first reason is the one that is reported. */
    void refuse(RefusalType type, String detail) {
        findings.refuse(new Reason(type, detail));
    }

    void warn(String warning) {
        findings.warning(warning);
    }

    /** See {@link Plan.Builder#basedOn}. */
    void basedOn(String value) {
        findings.basedOn(value);
    }

    /** Records that the application is stopped, and starts with the change. */
    void markStopped() {
        stopped = true;
        basedOn("stopped");
    }

    Set<String> installedClaims() {
        return from.rendered().claims().keySet();
    }

    /** See {@link Plan.Builder#include}. */
    void include(Plan other) {
        findings.include(other);
    }

    /** Lists volumes with their effect: reused, snapshotted, kept or erased. */
    private void addVolumes(List<Volume> volumes, String effect) {
        for (Volume volume :
                volumes.stream().sorted(Comparator.comparing(Volume::id)).toList()) {
            String note = volume.bytes().map(CommandOutput::size).orElse("unknown size") + " on " + volume.hostName();
            boolean ambiguous = volumes.stream()
                    .anyMatch(
                            other -> !other.equals(volume) && other.claimName().equals(volume.claimName()));
            findings.change(volume.claimName(), effect, ambiguous ? note + ", " + volume.id() : note);
            basedOn(volume.id());
        }
    }

    /** Lists the existing volumes that the next revision starts or stops using. */
    void compareVolumes(List<Volume> volumes, Rendered to) {
        List<Volume> before = usedBy(from.rendered(), volumes);
        List<Volume> after = usedBy(to, volumes);
        List<Volume> dropped =
                before.stream().filter(volume -> !after.contains(volume)).toList();
        addVolumes(after.stream().filter(volume -> !before.contains(volume)).toList(), "reused");
        addVolumes(dropped, "kept");
        for (Volume volume : dropped) {
            warn("The application will no longer use the data in " + volume.claimName()
                    + ", and will start without it");
        }
    }

    /** Lists the new claims that get an empty volume, although there are snapshots of their earlier data. */
    void listEmptyClaims(List<Volume> volumes, List<Volumes.SavedData> snapshots, Rendered to) {
        Map<String, String> newest = new TreeMap<>();
        snapshots.forEach(snapshot -> newest.putIfAbsent(snapshot.claim(), snapshot.name()));
        volumes.forEach(volume -> newest.remove(volume.claim()));
        newest.forEach((claim, snapshot) -> {
            if (to.hasClaim(claim) && !from.rendered().hasClaim(claim)) {
                findings.change(claim.substring(claim.indexOf('/') + 1), "starts empty");
                warn(
                        "%s starts empty, although it has snapshots. To use the newest, run: volume:restore %s --snapshot %s"
                                .formatted(claim, claim, snapshot));
            }
        });
    }

    /** Reports that the values start from those of the revision that wrote the data. */
    void inheritValues(Origin origin) {
        basedOn(origin.id());
        findings.stays(
                "The values that you do not set are taken from " + origin.describe() + ", which wrote the data.");
    }

    /** Lists the volumes in the snapshot before an upgrade, and warns about the data that gets none. */
    void describeSnapshot(boolean covered, List<Volume> volumes) {
        Set<String> claims = installedClaims();
        List<Volume> inNamespace = volumes.stream()
                .filter(volume -> volume.claim().startsWith(release.namespace() + "/"))
                .toList();
        if (claims.isEmpty() && inNamespace.isEmpty()) { // an operator's claims are not in the chart
            return;
        }
        basedOn("covered: " + covered);
        if (covered) {
            listSnapshotted(usedBy(from.rendered(), inNamespace), claims);
        } else {
            warn("No snapshot is taken, so the data cannot be rolled back. The namespace " + release.namespace()
                    + " is excluded from snapshots, or uses no local volume");
        }
    }

    private void listSnapshotted(List<Volume> volumes, Set<String> claims) {
        addVolumes(volumes, "snapshotted");
        Set<String> omitted = new TreeSet<>(claims);
        for (Volume volume : volumes) {
            Rendered.match(claims, volume.claim()).ifPresent(omitted::remove);
        }
        if (!omitted.isEmpty()) {
            warn("The snapshot omits %s, because it includes only the local volumes in the namespace %s"
                    .formatted(String.join(", ", omitted), release.namespace()));
        }
    }

    private static List<Volume> usedBy(Rendered chart, List<Volume> volumes) {
        return volumes.stream().filter(volume -> chart.hasClaim(volume.claim())).toList();
    }

    /** Lists the volumes of the named claims as erased and all others as kept, and returns the former. */
    List<Volume> eraseVolumes(List<Volume> volumes, List<String> claims) {
        for (String claim : claims) {
            if (volumes.stream().map(Volume::claimName).noneMatch(claim::equals)) {
                refuse(
                        ApplicationRefusals.VOLUME_UNKNOWN,
                        "The application has no volume named " + DisplayName.sanitise(claim, 100));
            }
        }
        List<Volume> erased = volumes.stream()
                .filter(volume -> claims.contains(volume.claimName()))
                .toList();
        List<Volume> unlinked =
                erased.stream().filter(volume -> !volume.linked()).toList();
        addVolumes(erased.stream().filter(Volume::linked).toList(), "erased");
        addVolumes(unlinked, "no longer listed, but its files stay on the unlinked host");
        addVolumes(volumes.stream().filter(volume -> !erased.contains(volume)).toList(), "kept");
        if (!erased.isEmpty()) {
            warn("Any snapshots of the erased volumes are kept until you delete them");
        }
        return erased;
    }

    /** Returns whether the chart's Secrets have a password that no value provides. */
    private boolean hasOwnPasswords() {
        Collection<String> values = from.values().secrets().values();
        return from.rendered().secrets().stream().anyMatch(secret -> !secret.isEmpty() && !values.contains(secret));
    }

    Plan buildUninstall() {
        if (!installedClaims().isEmpty() && hasOwnPasswords()) {
            warn(
                    "The chart's Secrets contain passwords that are not among your values. A new installation gets them back only if the chart reads its Secrets with lookup. If in doubt, save them first, because the data may need them");
        }
        Plan.Builder plan = header(from.version()).include(findings.build());
        compareObjects(plan, Rendered.NONE);
        return plan.build();
    }

    Plan build(String version, Values values, Rendered to) {
        Plan.Builder plan = header(version);
        plan.change(
                "Version",
                version.equals(from.version()) ? version : new Difference("", from.version(), version).describe());

        plan.include(findings.build());
        plan.section("Values");
        from.values().changesTo(values).forEach(one -> plan.change(one.name(), one.describe()));
        plan.section("Images");
        imageChanges(from.rendered().images(), to.images()).forEach(one -> plan.change(one.name(), one.describe()));
        new TreeSet<>(to.images()).forEach(plan::basedOn); // with their full digests
        if (stopped) {
            plan.section("Starts");
            to.workloads().forEach(one -> plan.change("", one.kind() + " " + name(one)));
        } else {
            listRestarts(plan, to);
        }
        compareObjects(plan, to);
        return plan.build();
    }

    private Plan.Builder header(String version) {
        return Plan.titled(action.title(release, version))
                .change("Application", release.name() + " in the namespace " + release.namespace());
    }

    private void listRestarts(Plan.Builder plan, Rendered to) {
        Map<ObjectKey, Integer> templates = new HashMap<>();
        from.rendered().workloads().forEach(one -> templates.put(one.key(), one.template()));
        List<Resource> restarted = to.workloads().stream()
                .filter(one -> templates.getOrDefault(one.key(), one.template()) != one.template())
                .toList();
        plan.section("Restarts");
        restarted.forEach(one -> plan.change("", one.kind() + " " + name(one)));
        if (restarted.isEmpty() && !templates.isEmpty()) {
            plan.stays("No pod template changes.");
        }
    }

    private void compareObjects(Plan.Builder plan, Rendered to) {
        plan.section("Deleted objects");
        for (Resource object : onlyIn(from.rendered(), to)) {
            boolean definition = object.kind().equals(ObjectKey.DEFINITION);
            if (definition && action != Action.UNINSTALL) {
                plan.stays("The definition " + object.name() + " and its objects are kept.");
            } else {
                String note = definition ? "with its objects in all namespaces, unless the chart keeps it" : "";
                plan.change("", object.kind() + " " + name(object), note);
            }
        }
        // The names of new objects are only notes, because a chart may generate them randomly in each rendering.
        Map<String, List<String>> namesByKind = onlyIn(to, from.rendered()).stream()
                .filter(object -> !object.kind().equals(ObjectKey.DEFINITION)) // they have their own section
                .collect(Collectors.groupingBy(
                        Resource::kind, TreeMap::new, Collectors.mapping(this::name, Collectors.toList())));
        plan.section("New objects");
        namesByKind.forEach((kind, names) -> plan.change(kind, names.size() + " new", String.join(", ", names)));
    }

    private static List<Resource> onlyIn(Rendered chart, Rendered other) {
        Set<ObjectKey> shared = other.resources().stream()
                .filter(one -> !one.hook())
                .map(Resource::key)
                .collect(Collectors.toSet());
        return chart.resources().stream()
                .filter(one -> !one.hook() && !shared.contains(one.key()))
                .toList();
    }

    private String name(Resource object) {
        return object.namespace().equals(release.namespace())
                ? object.name()
                : object.namespace() + "/" + object.name();
    }

    private static List<Difference> imageChanges(List<String> from, List<String> to) {
        Map<String, String> before = versions(from);
        Map<String, String> after = versions(to);
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> new Difference(name, before.getOrDefault(name, ""), after.getOrDefault(name, "")))
                .filter(one -> !one.from().equals(one.to()))
                .toList();
    }

    /** Returns the versions of each repository, such as {@code 1.27 (0123456789ab)}. */
    private static Map<String, String> versions(List<String> images) {
        Map<String, String> versions = new HashMap<>();
        for (String image : new TreeSet<>(images)) {
            String[] parts = image.split("@sha256:", 2);
            String name = Manifests.normalize(parts[0]);
            String digest = parts.length == 1
                    ? ""
                    : " (" + parts[1].substring(0, Math.min(SHORT_DIGEST, parts[1].length())) + ")";
            versions.merge(
                    Image.repository(name), Image.tag(name).orElseThrow() + digest, (one, other) -> one + ", " + other);
        }
        return versions;
    }
}
