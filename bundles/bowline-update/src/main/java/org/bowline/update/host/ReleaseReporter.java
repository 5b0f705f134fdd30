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
import org.bowline.base.trust.Publishers;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.release.StagingFolder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this host's update progress to the presence service and records refusals in the audit log. Updated only by
 * the {@code bowline-update} thread, but any thread may call {@link #last}.
 */
public final class ReleaseReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseReporter.class);

    private final Presence presence;
    private final Audit audit;
    private final InstalledAgent agentVersion;
    private final StagingFolder staging;
    private volatile @Nullable HostReport reported;
    private String refused = ""; // the last recorded refusal

    public ReleaseReporter(Presence presence, Audit audit, InstalledAgent agentVersion, StagingFolder staging) {
        this.presence = presence;
        this.audit = audit;
        this.agentVersion = agentVersion;
        this.staging = staging;
    }

    public Optional<HostReport> last() {
        return Optional.ofNullable(reported);
    }

    /** @param features the versions of the installed features, by name */
    void report(
            HostTarget target,
            Publishers publishers,
            Map<String, String> features,
            HostRollout.State state,
            String reason) {
        Map<String, String> beyond = new TreeMap<>(features);
        beyond.entrySet().removeAll(agentVersion.features().entrySet());
        List<String> keys = publishers.all().stream()
                .map(one -> one.id().substring(0, HostReport.KEY_PREFIX_LENGTH))
                .toList();
        HostReport report = new HostReport(
                target.rollout(),
                target.attempt(),
                target.set(),
                state,
                reason,
                agentVersion.version(),
                beyond,
                keys,
                staging.freeMegabytes());
        if (!report.equals(reported)) {
            reported = report;
            presence.publish(HostReport.KEY, report.bytes());
        }
    }

    void recordOnce(HostTarget target, RefusedException refusal) {
        String next = target.rollout() + "." + target.attempt() + " " + refusal.detail();
        if (next.equals(refused)) {
            return;
        }
        refused = next;
        LOG.error("Refused to install the site's release on this host: {}", refusal.detail());
        audit.record(AuditEvent.refused(
                Actor.SYSTEM,
                "update.install",
                target.rollout(),
                refusal.refusal().code(),
                refusal.detail()));
    }
}
