package org.bowline.spi.monitoring;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.AreaSummary.State;

/**
 * A condition that decides an {@link AreaSummary} if any of the area's items meets it. Immutable.
 *
 * @param <T> the type of the items, such as hosts
 * @param label the summary's label, in which {@code %d} stands for the number of affected items
 * @param detail returns the summary's detail for the affected items
 * @since 2.1
 */
public record SummaryRule<T>(Predicate<T> applies, State state, String label, Function<List<T>, String> detail) {
    /**
     * Returns the summary of the first rule that applies to an item, or empty if none does.
     *
     * @param rules most important first
     */
    public static <T> Optional<AreaSummary> firstMatch(
            List<SummaryRule<T>> rules, List<T> items, Area area, String figure) {
        for (SummaryRule<T> rule : rules) {
            List<T> affected = items.stream().filter(rule.applies()).toList();
            if (!affected.isEmpty()) {
                String label = rule.label().formatted(affected.size());
                return Optional.of(new AreaSummary(
                        area, rule.state(), figure, label, rule.detail().apply(affected)));
            }
        }
        return Optional.empty();
    }
}
