package org.bowline.driver.kubernetes.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.jspecify.annotations.Nullable;

/**
 * Revokes the kubeconfigs whose owner, lifetime or CA has ended. Only a host knows its own users and API tokens, and it
 * may no longer be a leader, so it reports their kubeconfigs through presence. Not thread-safe.
 */
public final class KubeconfigSweeper {
    /** The time that a leader has to correct its clock. API servers deny an expired kubeconfig at once. */
    static final Duration EXPIRY_DELAY = Duration.ofMinutes(15);

    private static final String REPORT = "kubeconfigs-ended";
    private static final int MAX_REPORTED = 40; // ids that fit in a presence value; the rest follow

    private final Group group;
    private final KubeconfigStore store;
    private final Presence presence;
    private final Audit audit;
    private final Predicate<String> accountEnded;
    private final Map<String, Long> expiredSince = new HashMap<>(); // monotonic nanoseconds, by id
    private @Nullable String reported;

    /** @param accountEnded whether an account of this host or of the group may no longer have kubeconfigs */
    public KubeconfigSweeper(Group group, Presence presence, Audit audit, Predicate<String> accountEnded) {
        this.group = group;
        this.presence = presence;
        this.audit = audit;
        this.accountEnded = accountEnded;
        store = new KubeconfigStore(group);
    }

    /** Publishes which of the kubeconfigs that were created on this host have lost their owner. */
    public void report(String cluster) {
        HostId self = group.view().self();
        String ids = store.read(cluster).items().stream()
                .filter(one -> one.owner().host().equals(self) && hasEnded(one.owner()))
                .map(IssuedKubeconfig::id)
                .limit(MAX_REPORTED)
                .collect(Collectors.joining(" "));
        if (!ids.equals(reported)) {
            presence.publish(REPORT, ids.getBytes(StandardCharsets.US_ASCII));
            reported = ids;
        }
    }

    /**
     * Removes the records on a leader. Blocks on the commits.
     *
     * @param replacedKeys the ids of the keys that were rotated out. A node that was off does not know the newest keys
     * @param nanos the monotonic time
     */
    public void sweep(String cluster, Set<String> replacedKeys, Instant now, long nanos) throws IOException {
        List<IssuedKubeconfig> items = store.read(cluster).items();
        Set<String> expired = items.stream()
                .filter(one -> one.grant().hasExpired(now))
                .map(IssuedKubeconfig::id)
                .collect(Collectors.toSet());
        expiredSince.keySet().retainAll(expired);
        expired.forEach(id -> expiredSince.putIfAbsent(id, nanos));
        for (IssuedKubeconfig kubeconfig : items) {
            Optional<String> cause = whyEnded(kubeconfig, replacedKeys, nanos);
            if (cause.isPresent()) {
                store.remove(cluster, kubeconfig.id(), Actor.SYSTEM);
                String detail = "The kubeconfig %s of %s has ended, because %s"
                        .formatted(kubeconfig.grant().name(), kubeconfig.owner().name(), cause.get());
                audit.record(AuditEvent.done(Actor.SYSTEM, "kubernetes.kubeconfig-revoke", kubeconfig.id(), detail));
            }
        }
    }

    private Optional<String> whyEnded(IssuedKubeconfig kubeconfig, Set<String> replacedKeys, long nanos) {
        IssuedKubeconfig.Owner owner = kubeconfig.owner();
        if (nanos - expiredSince.getOrDefault(kubeconfig.id(), nanos) >= EXPIRY_DELAY.toNanos()) {
            return Optional.of("it has expired");
        }
        if (replacedKeys.contains(kubeconfig.issuer())) {
            return Optional.of("the cluster's CA was replaced");
        }
        if (!owner.belongsToGroup() && group.view().member(owner.host()).isEmpty()) {
            return Optional.of("its owner's host was unlinked");
        }
        boolean ended = owner.belongsToGroup() ? hasEnded(owner) : isReported(kubeconfig);
        return ended ? Optional.of("its owner is no longer a deployer") : Optional.empty();
    }

    private boolean hasEnded(IssuedKubeconfig.Owner owner) {
        String account = owner.account();
        return account != null && accountEnded.test(account);
    }

    private boolean isReported(IssuedKubeconfig kubeconfig) {
        return Optional.ofNullable(presence.reports().get(kubeconfig.owner().host()))
                .flatMap(report -> report.text(REPORT))
                .filter(ids -> ids.contains(kubeconfig.id()))
                .isPresent();
    }
}
