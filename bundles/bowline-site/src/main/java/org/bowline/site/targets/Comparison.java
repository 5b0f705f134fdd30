package org.bowline.site.targets;

import java.util.List;
import java.util.Map;

/**
 * The current and the desired state of a {@link Target}, as texts by the name of each value. Secrets are masked.
 *
 * @param defaults the values that are not a local change even though no site package has set them
 * @param differs whether a change is needed. It also covers what the texts do not show, such as secrets
 * @param needsReview whether the change may start only if the user has seen the module's own plan
 * @param remarks sentences for the plan: what the site file asks for, but is left as it is
 * @param lastFailure why the module's last change of the target failed; may be empty
 */
public record Comparison(
        Map<String, String> current,
        Map<String, String> desired,
        Map<String, String> defaults,
        boolean differs,
        boolean needsReview,
        List<String> remarks,
        String lastFailure) {
    /** The name of the value that a target has only while it is installed. */
    public static final String VERSION = "the version";

    static Comparison of(Map<String, String> current, Map<String, String> desired, boolean differs) {
        return new Comparison(current, desired, Map.of(), differs, false, List.of(), "");
    }

    Comparison withDefaults(Map<String, String> values) {
        return new Comparison(current, desired, values, differs, needsReview, remarks, lastFailure);
    }

    Comparison withRemarks(List<String> sentences) {
        return new Comparison(current, desired, defaults, differs, needsReview, sentences, lastFailure);
    }

    Comparison withLastFailure(String reason) {
        return new Comparison(current, desired, defaults, differs, needsReview, remarks, reason);
    }
}
