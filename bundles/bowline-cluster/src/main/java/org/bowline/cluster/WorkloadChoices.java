package org.bowline.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView.Choice;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a new cluster could run: each driver that needs no content, and the content of the kinds that drivers run. Read
 * in advance, since reading takes a while.
 */
final class WorkloadChoices {
    private static final Logger LOG = LoggerFactory.getLogger(WorkloadChoices.class);

    private final Supplier<List<RoleDriver>> drivers;
    private final Catalog catalog;
    private volatile List<Choice> known = List.of();

    /** What a digest names never changes, nor does what a driver makes of it; for one thread. */
    private final Map<Key, Choice> inspected = new HashMap<>();

    private record Key(RoleDriver driver, Digest content) {}

    WorkloadChoices(Supplier<List<RoleDriver>> drivers, Catalog catalog) {
        this.drivers = drivers;
        this.catalog = catalog;
    }

    /** As of the last {@link #refresh}. */
    List<Choice> known() {
        return known;
    }

    /** Looks again; waits for the disk. Answers whether there is anything new. */
    boolean refresh() {
        List<Choice> choices = new ArrayList<>();
        List<RoleDriver> withContent = new ArrayList<>();
        for (RoleDriver driver : drivers.get()) {
            Choice alone = choice(driver, Optional.empty(), "");
            if (alone.unfit().isEmpty()) {
                choices.add(alone);
            } else {
                withContent.add(driver);
            }
        }
        List<CatalogItem> providers = catalog.items().stream()
                .filter(item -> withContent.stream().anyMatch(driver -> driver.kind() == item.kind()))
                .toList();
        providers.forEach(item -> choices.addAll(choices(withContent, item)));
        Set<Digest> there = providers.stream().map(CatalogItem::digest).collect(Collectors.toSet());
        inspected.keySet().removeIf(key -> !withContent.contains(key.driver()) || !there.contains(key.content()));
        boolean news = !known.equals(choices);
        known = List.copyOf(choices);
        return news;
    }

    /** By whom it can be run; if by nobody, why the first of them cannot. */
    private List<Choice> choices(List<RoleDriver> drivers, CatalogItem item) {
        List<Choice> all = drivers.stream()
                .filter(driver -> driver.kind() == item.kind())
                .map(driver -> inspected(driver, item))
                .toList();
        List<Choice> fit =
                all.stream().filter(choice -> choice.unfit().isEmpty()).toList();
        return fit.isEmpty() ? all.stream().limit(1).toList() : fit;
    }

    private Choice inspected(RoleDriver driver, CatalogItem item) {
        Key key = new Key(driver, item.digest());
        Choice before = inspected.get(key);
        if (before != null) {
            return before;
        }
        Choice now = choice(driver, Optional.of(item.digest()), item.name());
        boolean coming = now.unfit()
                .filter(reason -> reason.refusal() == Refusal.CONTENT_NOT_HERE)
                .isPresent();
        if (!coming) {
            inspected.put(key, now);
        }
        return now;
    }

    private static Choice choice(RoleDriver driver, Optional<Digest> content, String name) {
        try {
            return new Choice(driver.name(), content, driver.inspect(content), Optional.empty());
        } catch (RefusedException e) {
            return new Choice(driver.name(), content, name, Optional.of(e.reason()));
        } catch (IOException e) {
            LOG.warn("{} cannot be read now", name, e);
            Reason unfit = new Reason(Refusal.CONTENT_NOT_HERE, "It cannot be read now");
            return new Choice(driver.name(), content, name, Optional.of(unfit));
        }
    }
}
