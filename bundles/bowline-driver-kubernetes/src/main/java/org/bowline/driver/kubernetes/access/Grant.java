package org.bowline.driver.kubernetes.access;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.PodSecurity;
import org.jspecify.annotations.Nullable;

/**
 * What a kubeconfig allows, and for how long.
 *
 * @param namespaces empty for the whole cluster
 */
public record Grant(
        String name,
        String role,
        List<String> namespaces,
        Instant createdAt,
        @Nullable Instant expiresAt) {
    static final String VIEW = "view";
    static final String EDIT = "edit";
    static final String ADMIN = "admin";

    private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

    public Grant {
        namespaces = List.copyOf(namespaces);
    }

    String clusterRole() {
        return role.equals(ADMIN) && namespaces.isEmpty() ? "cluster-admin" : role;
    }

    boolean canWrite() {
        return !role.equals(VIEW);
    }

    /** Returns whether the role takes effect in one of its namespaces. It never includes running privileged pods. */
    boolean appliesIn(String namespace, ClusterState state) {
        return state.namespaces()
                .get(namespace)
                .filter(found -> !found.isMarkedForDeletion() && (!canWrite() || PodSecurity.isConfined(found)))
                .isPresent();
    }

    boolean hasExpired(Instant now) {
        return expiresAt != null && !now.isBefore(expiresAt);
    }

    /** A clock that was set back by years must not extend the lifetime by as much. */
    boolean isSuspended(Instant now) {
        return expiresAt != null && now.isBefore(createdAt.minus(CLOCK_TOLERANCE));
    }

    /** Describes where the kubeconfig allows more or less than its role suggests. */
    public List<String> warnings(Instant now, ClusterState state) {
        List<String> warnings = new ArrayList<>();
        if (hasExpired(now)) {
            warnings.add("The kubeconfig has expired.");
        }
        if (isSuspended(now)) {
            warnings.add("The kubeconfig is suspended, because the clock is earlier than its creation.");
        }
        for (String namespace : namespaces) {
            if (!appliesIn(namespace, state)) {
                warnings.add("No access to " + namespace + ", which is missing or allows privileged pods.");
            }
        }
        scopeWarning().ifPresent(warnings::add);
        return warnings;
    }

    /** Returns the warning that applies from the start, if any. */
    public Optional<String> scopeWarning() {
        return role.equals(EDIT) && namespaces.isEmpty()
                ? Optional.of("An editor of all namespaces can become cluster-admin through kube-system.")
                : Optional.empty();
    }

    /** Returns, for example, "edit in shop, until 2027-01-01T08:00:00Z". */
    public String describe() {
        String scope = namespaces.isEmpty() ? "all namespaces" : String.join(", ", namespaces);
        return role + " in " + scope + (expiresAt == null ? "" : ", until " + expiresAt);
    }
}
