package org.bowline.api.cluster;

import java.util.List;
import org.bowline.api.Reason;

/**
 * What a driver finds on one host before a cluster starts anything there. The plan shows it.
 *
 * @param runs what this host would run, such as {@code Pods: web, db}; empty if the title says it all
 * @param missing all that keeps it from running here, such as an image or a free port
 * @param warnings what the operator should know, a sentence each; they forbid nothing
 */
public record Preflight(String runs, List<Reason> missing, List<String> warnings) {
    /** Nothing is in the way. */
    public static final Preflight PASSED = new Preflight("", List.of(), List.of());

    public Preflight {
        missing = List.copyOf(missing);
        warnings = List.copyOf(warnings);
    }
}
