package org.bowline.site.targets;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.spi.rest.Role;

/**
 * A release of Bowline, of some of its modules, or of a plug-in.
 *
 * @param following the releases that the site file lists after this one
 */
record ReleaseTarget(Updates updates, SiteManifest.Part release, List<Digest> following) implements Target {
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,9}(\\.\\d{1,9}){0,2}");

    @Override
    public String id() {
        return "release/" + release.digest();
    }

    @Override
    public String name() {
        return release.name();
    }

    @Override
    public Comparison compare() throws IOException {
        updates.plan(release.digest()); // a host verifies a release when it first needs it, and after each restart
        UpdatesView site = updates.view();
        ReleaseView view = verifiedIn(site);
        boolean isComplete = view.parts().stream().allMatch(ReleaseTarget::isInstalled);
        Comparison comparison = compare(view, isComplete ? List.of() : followingParts(), site.hosts());
        return comparison.differs()
                ? comparison.withLastFailure(
                        ownRollout(site).flatMap(RolloutView::reason).orElse(""))
                : comparison;
    }

    /** Verifies the following releases. Leaves out one that is refused for good, which its own step reports. */
    private List<ReleaseView.Part> followingParts() throws IOException {
        List<Digest> verified = new ArrayList<>();
        for (Digest next : following) {
            try {
                updates.plan(next);
                verified.add(next);
            } catch (RefusedException e) {
                if (Targets.isTemporary(e.reason())) {
                    throw e;
                }
            }
        }
        return updates.view().releases().stream()
                .filter(one -> verified.contains(one.digest()))
                .flatMap(one -> one.parts().stream())
                .toList();
    }

    /**
     * Reports a downgrade as a local change. Sequence numbers do not prevent one if hosts were installed with a later
     * agent, or if a release with another name has replaced a module.
     *
     * @param replacements the parts of the following releases. This release must not undo those that are installed
     */
    static Comparison compare(
            ReleaseView view, List<ReleaseView.Part> replacements, List<UpdatesView.HostState> hosts) {
        String title = view.name() + " " + view.version();
        Map<String, String> desired = Map.of(Comparison.VERSION, title);
        boolean installed = !view.parts().isEmpty()
                && view.parts().stream().allMatch(part -> isInstalled(part) || isReplaced(part, replacements));
        if (installed) {
            List<String> remarks = view.refused().filter(reason -> reason.is(Refusal.RELEASE_UNFIT)).stream()
                    .map(reason -> title + " is skipped, because the site runs its versions. " + reason.detail())
                    .toList();
            return Comparison.of(desired, desired, false).withRemarks(remarks);
        }
        boolean older = view.refused()
                .filter(reason -> reason.is(Refusal.RELEASE_OLDER))
                .isPresent();
        if (older && view.parts().stream().allMatch(ReleaseTarget::isReached)) { // a later one may have rolled back
            return Comparison.of(Map.of(), Map.of(), false)
                    .withRemarks(List.of(title + " is skipped, because the site runs a later release"));
        }
        Map<String, String> later = new TreeMap<>();
        Map<String, String> wanted = new TreeMap<>(desired);
        for (ReleaseView.Part part : view.parts()) {
            laterVersion(part, hosts).ifPresent(version -> {
                later.put(part.feature(), version);
                wanted.put(part.feature(), part.version());
            });
        }
        if (!later.isEmpty()) {
            later.put(Comparison.VERSION, title); // otherwise the release would seem to have been removed
        }
        return Comparison.of(later, wanted, true);
    }

    private static boolean isInstalled(ReleaseView.Part part) {
        return part.now().equals(Optional.of(part.version()));
    }

    private static boolean isReplaced(ReleaseView.Part part, List<ReleaseView.Part> replacements) {
        return replacements.stream()
                .filter(ReleaseTarget::isInstalled)
                .anyMatch(next ->
                        next.feature().equals(part.feature()) || next.replaces().equals(Optional.of(part.feature())));
    }

    private static Optional<String> laterVersion(ReleaseView.Part part, List<UpdatesView.HostState> hosts) {
        Stream<String> agents = part.feature().equals(ReleaseManifest.AGENT_FEATURE)
                ? hosts.stream().map(UpdatesView.HostState::product)
                : Stream.empty();
        return Stream.concat(part.now().stream(), agents)
                .filter(now -> numbersOf(now).compareTo(numbersOf(part.version())) > 0)
                .max(Comparator.comparing(ReleaseTarget::numbersOf));
    }

    /** Drops the qualifier, with which 1.2.3.rc1 would be later than 1.2.3. */
    private static Version numbersOf(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        return Version.parse(numbers.lookingAt() ? numbers.group() : "0");
    }

    private static boolean isReached(ReleaseView.Part part) {
        return part.now()
                .filter(now -> Version.parse(now).compareTo(Version.parse(part.version())) >= 0)
                .isPresent();
    }

    private ReleaseView verifiedIn(UpdatesView site) throws RefusedException {
        return site.releases().stream()
                .filter(one -> one.digest().equals(release.digest()))
                .filter(one -> one.refused()
                        .filter(reason -> reason.is(Refusal.CONTENT_NOT_HERE))
                        .isEmpty())
                .findFirst()
                .orElseThrow(
                        () -> new RefusedException(Refusal.CONTENT_NOT_HERE, name() + " has not been verified yet"));
    }

    private Optional<RolloutView> ownRollout(UpdatesView site) {
        return site.rollout().filter(rollout -> rollout.release().equals(Optional.of(release.digest())));
    }

    @Override
    public void require(Role role) throws RefusedException {
        role.require(Role.DEPLOYER, "Rolling out " + name());
    }

    @Override
    public Plan plan(Actor actor) throws IOException {
        return updates.plan(release.digest());
    }

    @Override
    public void start(Approval approval, Actor actor) throws IOException {
        updates.start(release.digest(), 0, Set.of(), approval, actor);
    }

    /** Any rollout counts, because it can be the rollback of this release, which this host still runs. */
    @Override
    public boolean isBusy() {
        return updates.view()
                .rollout()
                .map(RolloutView::state)
                .filter(state -> state == RolloutView.State.RUNNING || state == RolloutView.State.PAUSED)
                .isPresent();
    }

    @Override
    public Optional<String> problem() {
        return updates.view()
                .rollout()
                .filter(rollout -> rollout.state() == RolloutView.State.STOPPED)
                .map(rollout -> "The rollout of %s has stopped: %s"
                        .formatted(rollout.title(), rollout.reason().orElse("a host has rolled back")));
    }

    @Override
    public boolean isPrerequisite() {
        return true;
    }

    @Override
    public boolean mayBeResolvedBy(Target earlier, Reason refusal) {
        return earlier instanceof ReleaseTarget && refusal.is(Refusal.RELEASE_UNFIT);
    }

    @Override
    public Plan outline() throws IOException {
        Plan refused = updates.plan(release.digest());
        Plan.Builder plan = Plan.titled(refused.title()).changes(refused.changes());
        refused.warnings().forEach(plan::warning);
        refused.consents().forEach(consent -> plan.consent(consent.name(), consent.what()));
        return plan.build();
    }
}
