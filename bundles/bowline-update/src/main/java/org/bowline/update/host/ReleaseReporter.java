package org.bowline.update.host;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.peers.Presence;
import org.bowline.api.update.HostRollout;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.release.Publishers;
import org.bowline.update.release.StagingFolder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this host's progress in presence, and its refusals in the audit log. Only the thread {@code bowline-update}
 * writes; {@link #last} is for any thread.
 */
public final class ReleaseReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseReporter.class);

    private final Presence presence;
    private final Audit audit;
    private final InstalledProduct product;
    private final StagingFolder staging;
    private volatile @Nullable HostReport reported;
    private String refused = ""; // as it was recorded last

    public ReleaseReporter(Presence presence, Audit audit, InstalledProduct product, StagingFolder staging) {
        this.presence = presence;
        this.audit = audit;
        this.product = product;
        this.staging = staging;
    }

    public Optional<HostReport> last() {
        return Optional.ofNullable(reported);
    }

    /** @param features that the host has, version by name */
    void report(
            HostTarget target,
            Publishers publishers,
            Map<String, String> features,
            HostRollout.State state,
            String reason) {
        Map<String, String> beyond = new TreeMap<>(features);
        beyond.entrySet().removeAll(product.features().entrySet());
        List<String> keys = publishers.all().stream()
                .map(one -> one.id().substring(0, HostReport.KEY_LETTERS))
                .toList();
        HostReport report = new HostReport(
                target.rollout(),
                target.attempt(),
                target.set(),
                state,
                reason,
                product.version(),
                beyond,
                keys,
                staging.freeMegabytes());
        if (!report.equals(reported)) {
            reported = report;
            presence.say(HostReport.KEY, report.bytes());
        }
    }

    void recordOnce(HostTarget target, RefusedException why) {
        String next = target.rollout() + "." + target.attempt() + " " + why.detail();
        if (next.equals(refused)) {
            return;
        }
        refused = next;
        LOG.error("The release that the group wants is not installed here: {}", why.detail());
        audit.record(AuditEvent.refused(
                Actor.SYSTEM, "update.install", target.rollout(), why.refusal().code(), why.detail()));
    }
}
