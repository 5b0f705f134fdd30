package org.bowline.driver.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.bowline.driver.process.provider.Needs;
import org.bowline.driver.process.provider.Provider;
import org.bowline.driver.process.provider.ProviderStore;
import org.bowline.driver.process.provider.UpgradeRule;

/**
 * Checks whether this host can run a planned placement.
 *
 * @param running the provider that is running on this host; during an upgrade, it may differ from the one that the plan
 *     replaces
 */
record PlanCheck(ProviderStore providers, Optional<Digest> running) {
    Preflight check(Placement planned) throws IOException {
        Provider next = providers
                .find(planned.content())
                .orElseThrow(() ->
                        new RefusedException(Refusal.CONTENT_NOT_HERE, "The provider is not synced to this host yet"));
        Needs needs = next.needs(planned.self().role());
        List<Reason> missing = new ArrayList<>(NeedsCheck.missing(needs));
        missing.addAll(
                NeedsCheck.portsInUse(newPorts(needs, planned), planned.self().address()));
        List<String> warnings = new ArrayList<>();
        if (planned.replaces().isPresent()) {
            providers
                    .find(planned.replaces().get())
                    .ifPresentOrElse(
                            old -> compare(old, next, missing, warnings),
                            () -> warnings.add("The old version is not on this host, so the upgrade path to "
                                    + next.title() + " cannot be checked"));
        }
        return new Preflight("", missing, warnings);
    }

    /**
     * Returns the required ports that the running version is not already using. If the running version declares no
     * ports, it may be using any of them.
     */
    private List<String> newPorts(Needs needs, Placement planned) throws IOException {
        Optional<Digest> holder = running.or(planned::replaces);
        if (holder.isEmpty()) {
            return needs.ports();
        }
        List<String> held = providers
                .find(holder.get())
                .map(provider -> provider.needs(planned.self().role()).ports())
                .orElse(List.of());
        return held.isEmpty()
                ? List.of()
                : needs.ports().stream().filter(port -> !held.contains(port)).toList();
    }

    /** Applies the newer version's upgrade rule in both directions, so that any allowed upgrade can be rolled back. */
    private static void compare(Provider old, Provider next, List<Reason> missing, List<String> warnings) {
        if (!old.name().equals(next.name())) {
            missing.add(new Reason(Refusal.UPGRADE_REFUSED, next.title() + " is not a version of " + old.name()));
            return;
        }
        Provider higher = next.isOlderThan(old) ? old : next;
        Provider lower = next.isOlderThan(old) ? next : old;
        UpgradeRule rule = higher.upgrade();
        if (lower.isOlderThan(higher) && !rule.allowsUpgradeFrom(lower.version())) {
            missing.add(new Reason(
                    Refusal.UPGRADE_REFUSED,
                    "There is no upgrade path between %s and %s, which supports upgrades only from %s"
                            .formatted(lower.title(), higher.title(), String.join(", ", rule.from()))));
        }
        rule.warning().ifPresent(warnings::add);
    }
}
