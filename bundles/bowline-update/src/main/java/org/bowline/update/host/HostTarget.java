package org.bowline.update.host;

import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.update.plan.FeatureSets;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;

/**
 * The desired state of one host.
 *
 * @param set the identifier of the desired set of releases
 * @param rollout the ID of the rollout that requests this state; empty if this is the group-wide desired state
 * @param release whether the rollout installs a new release, as opposed to a rollback or a removal
 */
public record HostTarget(String set, DesiredReleases desired, String rollout, int attempt, boolean release) {
    /** Returns the target of the given host. */
    public static HostTarget of(ReleaseSlice.Snapshot now, HostId host) {
        return now.run()
                .filter(run -> run.released(host))
                .map(HostTarget::of)
                .orElseGet(() -> new HostTarget(name(now.desiredReleases()), now.desiredReleases(), "", 0, false));
    }

    /**
     * Returns the target of this host. A host keeps its current releases until its turn comes, and never installs a
     * release that is being rolled back.
     *
     * @param held the releases installed on this host, if known
     */
    static HostTarget of(ReleaseSlice.Snapshot now, HostId self, Optional<DesiredReleases> held) {
        Optional<Rollout> run = now.run().filter(one -> !one.released(self));
        boolean waits = run.filter(one -> one.holdsBack(self)).isPresent();
        return held.filter(has -> waits)
                .or(() -> run.filter(one -> one.canSkip(held.orElse(DesiredReleases.NOTHING)))
                        .map(Rollout::set))
                .map(want -> new HostTarget(name(want), want, "", 0, false))
                .orElseGet(() -> of(now, self));
    }

    private static HostTarget of(Rollout run) {
        return new HostTarget(name(run.set()), run.set(), run.id(), run.attempt(), run.release() != null);
    }

    private static String name(DesiredReleases want) {
        return FeatureSets.hash(want.parts()) + (want.product().isEmpty() ? "" : "+" + want.product());
    }
}
