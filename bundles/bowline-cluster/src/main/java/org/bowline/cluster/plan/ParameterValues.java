package org.bowline.cluster.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.ClusterParameter;

/**
 * The parameter values that a cluster would have after a change.
 *
 * @param values the values by name. An invalid request leaves the default or current value in place
 * @param problems the reason for each invalid request
 */
record ParameterValues(Map<String, String> values, List<Reason> problems) {
    static final RefusalType INVALID = RefusalType.of(
            "parameter-invalid", 400, "The cluster parameter is not valid", "Correct the parameter and try again.");

    /** Returns the values of a new cluster, with defaults for the parameters that were not requested. */
    static ParameterValues create(List<ClusterParameter> definitions, Map<String, String> requested) {
        Map<String, String> defaults = new TreeMap<>();
        definitions.forEach(parameter -> defaults.put(parameter.name(), parameter.defaultValue()));
        return apply(definitions, defaults, requested, false);
    }

    /** Returns the values of an existing cluster. A fixed parameter may be repeated with its current value. */
    static ParameterValues change(
            List<ClusterParameter> definitions, Map<String, String> current, Map<String, String> requested) {
        return apply(definitions, current, requested, true);
    }

    private static ParameterValues apply(
            List<ClusterParameter> definitions,
            Map<String, String> before,
            Map<String, String> requested,
            boolean exists) {
        Map<String, String> values = new TreeMap<>(before);
        List<Reason> problems = new ArrayList<>();
        new TreeMap<>(requested).forEach((name, text) -> {
            String value = text.strip();
            boolean changes = exists && !value.equals(before.get(name));
            problem(definitions, name, value, changes)
                    .ifPresentOrElse(
                            detail -> problems.add(new Reason(INVALID, detail)), () -> values.put(name, value));
        });
        return new ParameterValues(values, problems);
    }

    private static Optional<String> problem(
            List<ClusterParameter> definitions, String name, String value, boolean changes) {
        Optional<ClusterParameter> found =
                definitions.stream().filter(one -> one.name().equals(name)).findFirst();
        if (found.isEmpty()) {
            String names = definitions.stream().map(ClusterParameter::name).collect(Collectors.joining(", "));
            return Optional.of("The parameter " + UntrustedText.wellFormed(name) + " is unknown. "
                    + (names.isEmpty() ? "This provider has no parameters" : "Use one of: " + names));
        }
        if (value.length() > ClusterParameter.MAX_LENGTH || value.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("The value of %s must be one line of at most %d characters"
                    .formatted(name, ClusterParameter.MAX_LENGTH));
        }
        if (found.get().flag() && !value.equals("true") && !value.equals("false")) {
            return Optional.of("The value of " + name + " must be true or false");
        }
        return changes && !found.get().changeable()
                ? Optional.of("The parameter " + name + " cannot be changed after the cluster has been created")
                : Optional.empty();
    }
}
