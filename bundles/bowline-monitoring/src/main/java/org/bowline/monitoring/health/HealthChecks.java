package org.bowline.monitoring.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.peers.HealthCheck;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the health checks that determine whether this host is shown as "Healthy" in the table of linked hosts, and the
 * check for outages of the site. Thread-safe. Calls block until the checks finish, but never wait for other hosts.
 */
@Component(service = HealthChecks.class)
public final class HealthChecks {
    /**
     * The result of one check.
     *
     * @param reason a human-readable description of the problem; empty if healthy
     * @param fix how to fix the problem; empty if healthy
     */
    public record CheckResult(String name, List<String> tags, boolean healthy, String reason, String fix) {
        public CheckResult {
            tags = List.copyOf(tags);
        }
    }

    private static final RefusalType HEALTH_TAG_UNKNOWN = RefusalType.of(
            "health-tag-unknown",
            404,
            "No health check has that tag",
            "Use one of the listed tags, or * for all checks.");

    private static final Logger LOG = LoggerFactory.getLogger(HealthChecks.class);

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<HealthCheck> checks = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile SiteProblems site;

    /**
     * Runs the selected checks and returns their results, sorted by name.
     *
     * @param tags a comma-separated list of names or tags. A check is selected if it matches any of them, and {@code *}
     *     or an empty string selects all checks. A leading minus sign excludes the matching checks
     * @throws RefusedException {@code HEALTH_TAG_UNKNOWN} if a name or tag is unknown, so that a check from an
     *     unavailable module is not assumed to be healthy
     */
    public List<CheckResult> run(String tags) throws RefusedException {
        List<HealthCheck> all = new ArrayList<>(checks);
        Optional.ofNullable(site)
                .flatMap(SiteProblems::current)
                .map(SiteHealth::new)
                .ifPresent(all::add);
        List<String> selectors = Stream.of(tags.split(",")).map(String::strip).toList();
        List<String> included = selectors.stream()
                .filter(tag -> !tag.isEmpty() && !tag.startsWith("-"))
                .toList();
        Set<String> known = all.stream().flatMap(HealthChecks::words).collect(Collectors.toCollection(TreeSet::new));
        for (String tag : included) {
            if (!tag.equals("*") && !known.contains(tag)) {
                throw new RefusedException(HEALTH_TAG_UNKNOWN, tag + " is not one of " + String.join(", ", known));
            }
        }
        return all.stream()
                .filter(check -> included.isEmpty()
                        || included.contains("*")
                        || words(check).anyMatch(included::contains))
                .filter(check -> words(check).noneMatch(word -> selectors.contains("-" + word)))
                .map(HealthChecks::result)
                .sorted(Comparator.comparing(CheckResult::name))
                .toList();
    }

    private static Stream<String> words(HealthCheck check) {
        return Stream.concat(Stream.of(check.name()), check.tags().stream());
    }

    static CheckResult result(HealthCheck check) {
        Optional<Reason> problem;
        try {
            problem = check.problem();
        } catch (RuntimeException e) {
            LOG.debug("The check {} failed; the next periodic run will log a warning", check.name(), e);
            problem = Optional.of(
                    new Reason("The check " + check.name() + " failed to run", "See this host's log for details"));
        }
        return new CheckResult(
                check.name(),
                check.tags(),
                problem.isEmpty(),
                problem.map(Reason::detail).orElse(""),
                problem.map(Reason::fix).orElse(""));
    }
}
