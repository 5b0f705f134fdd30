package org.bowline.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView.ProviderOption;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workloads that a new cluster can run: every driver that needs no content, and every content item of a kind that a
 * driver supports.
 *
 * <p>Hosts do not parse content just because it was uploaded. An item appears under its file name until a client has
 * {@linkplain #request requested} the list, and then under the title that its driver reports. Only one thread may call
 * {@link #refresh}.
 */
final class WorkloadChoices {
    private static final Logger LOG = LoggerFactory.getLogger(WorkloadChoices.class);

    /**
     * The time limit for a refresh. No further inspections are started once it expires, because the same thread also
     * reconciles this host's role.
     */
    private static final Duration TIME_BUDGET = Duration.ofSeconds(1);

    /** Refusals that depend on this host's state rather than on the content. */
    private static final Set<RefusalType> TEMPORARY =
            Set.of(Refusal.CONTENT_NOT_HERE, Refusal.CONTENT_QUARANTINED, MemoryBudget.BUSY);

    private final Supplier<List<RoleDriver>> drivers;
    private final Supplier<List<CatalogItem>> catalog;
    private Map<Key, Inspection> inspected = Map.of();
    private Duration budget = Duration.ZERO; // time remaining in the current refresh
    private volatile List<ProviderOption> known = List.of();
    private volatile Map<String, List<ClusterParameter>> parameters = Map.of(); // by driver name
    private volatile boolean incomplete;
    private volatile boolean requested;

    private record Key(RoleDriver driver, Digest content) {}

    /** @param complete whether inspecting the content again would give the same result */
    private record Inspection(ProviderOption choice, boolean complete) {}

    WorkloadChoices(Supplier<List<RoleDriver>> drivers, Supplier<List<CatalogItem>> catalog) {
        this.drivers = drivers;
        this.catalog = catalog;
    }

    /** Returns the choices found by the last {@link #refresh}. */
    List<ProviderOption> known() {
        return known;
    }

    /** Returns the parameters of a driver as of the last {@link #refresh}; empty if the driver was unavailable. */
    List<ClusterParameter> parameters(String driver) {
        return parameters.getOrDefault(driver, List.of());
    }

    /** Asks the next {@link #refresh} to inspect content, and returns whether any content still needs inspecting. */
    boolean request() {
        requested = true;
        return incomplete;
    }

    /** Rebuilds the list, and returns whether it has changed. Blocks on disk I/O. */
    boolean refresh() {
        budget = requested ? TIME_BUDGET : Duration.ZERO;
        requested = false;
        List<ProviderOption> choices = new ArrayList<>();
        List<RoleDriver> withContent = new ArrayList<>();
        Map<String, List<ClusterParameter>> definitions = new HashMap<>();
        for (RoleDriver driver : drivers.get()) {
            definitions.put(driver.name(), driver.parameters());
            ProviderOption withoutContent = choice(driver, Optional.empty(), "");
            if (withoutContent.unfit().isEmpty()) {
                choices.add(withoutContent);
            } else {
                withContent.add(driver);
            }
        }
        Map<Key, Inspection> results = new HashMap<>();
        for (CatalogItem item : catalog.get()) {
            List<ProviderOption> all = withContent.stream()
                    .filter(driver -> driver.kind() == item.kind())
                    .map(driver -> results.computeIfAbsent(
                                    new Key(driver, item.digest()), key -> inspect(key, item.name()))
                            .choice())
                    .toList();
            List<ProviderOption> fit =
                    all.stream().filter(choice -> choice.unfit().isEmpty()).toList();
            choices.addAll(fit.isEmpty() ? all.stream().limit(1).toList() : fit);
        }
        inspected = results;
        incomplete = !results.values().stream().allMatch(Inspection::complete);
        choices.replaceAll(choice -> new ProviderOption(
                choice.driver(),
                choice.content(),
                choice.title(),
                choice.unfit(),
                definitions.getOrDefault(choice.driver(), List.of())));
        boolean changed = !known.equals(choices) || !parameters.equals(definitions);
        parameters = definitions;
        known = List.copyOf(choices);
        return changed;
    }

    private Inspection inspect(Key key, String name) {
        Optional<Digest> content = Optional.of(key.content());
        Inspection before = inspected.getOrDefault(
                key,
                new Inspection(
                        new ProviderOption(key.driver().name(), content, name, Optional.empty(), List.of()), false));
        if (before.complete() || budget.compareTo(Duration.ZERO) <= 0) {
            return before;
        }
        long start = System.nanoTime();
        ProviderOption now = choice(key.driver(), content, name);
        budget = budget.minusNanos(System.nanoTime() - start);
        return new Inspection(
                now,
                now.unfit().map(Reason::refusal).filter(TEMPORARY::contains).isEmpty());
    }

    private static ProviderOption choice(RoleDriver driver, Optional<Digest> content, String name) {
        try {
            return new ProviderOption(driver.name(), content, driver.inspect(content), Optional.empty(), List.of());
        } catch (RefusedException e) {
            return new ProviderOption(driver.name(), content, name, Optional.of(e.reason()), List.of());
        } catch (IOException e) {
            LOG.warn("Cannot read content item {}", name, e);
            Reason unfit = new Reason(Refusal.CONTENT_NOT_HERE, name + " cannot be read at the moment");
            return new ProviderOption(driver.name(), content, name, Optional.of(unfit), List.of());
        }
    }
}
