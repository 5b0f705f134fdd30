package org.bowline.volumes.control;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.plan.Plan;

/** Collects warnings about claims, so that a plan states each one once and names all of its claims. Not thread-safe. */
public final class ClaimWarnings {
    private record Sentence(String before, String after) {}

    private final Map<Sentence, Set<String>> claims = new LinkedHashMap<>();

    /** Adds the warning {@code before + claim + after}, which must also be correct for several claims. */
    public void add(String before, String claim, String after) {
        claims.computeIfAbsent(new Sentence(before, after), sentence -> new LinkedHashSet<>())
                .add(claim);
    }

    /** Adds the warnings to a plan, in the order in which they first occurred. */
    public void addTo(Plan.Builder plan) {
        claims.forEach(
                (sentence, named) -> plan.warning(sentence.before() + join(List.copyOf(named)) + sentence.after()));
    }

    /** Lists one or more claims. It omits none, because the user confirms what happens to their data. */
    static String join(List<String> claims) {
        int last = claims.size() - 1;
        return last == 0 ? claims.get(0) : String.join(", ", claims.subList(0, last)) + " and " + claims.get(last);
    }
}
