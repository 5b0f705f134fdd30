package org.bowline.api.cluster;

import java.util.List;
import org.bowline.api.Reason;
import org.bowline.api.UntrustedText;

/**
 * The result of a driver's pre-flight checks on one host. It is shown in the plan, before anything is started.
 *
 * @param runs what this host would run; empty if the provider's title is sufficient
 * @param missing the unmet prerequisites, such as a missing image or a port that is in use
 * @param warnings one sentence for each warning; warnings do not block the change
 */
public record Preflight(String runs, List<Reason> missing, List<String> warnings) {
    /** A result with no problems and no warnings. */
    public static final Preflight PASSED = new Preflight("", List.of(), List.of());

    public Preflight {
        missing = List.copyOf(missing);
        runs = UntrustedText.wellFormed(runs);
        warnings = warnings.stream().map(UntrustedText::wellFormed).toList();
    }
}
