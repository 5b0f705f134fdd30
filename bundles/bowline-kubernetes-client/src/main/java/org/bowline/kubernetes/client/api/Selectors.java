package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates label selectors as Kubernetes does. */
public final class Selectors {
    private Selectors() {}

    /** Returns whether an object matches. An empty selector matches all, and an unknown operator none. */
    public static boolean matches(LabelSelector selector, HasMetadata object) {
        return matches(selector, object.getMetadata().getLabels());
    }

    /** Like {@link #matches(LabelSelector, HasMetadata)}, for the labels of an object. */
    public static boolean matches(LabelSelector selector, Map<String, String> labels) {
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
                && selector.getMatchExpressions().stream()
                        .allMatch(one -> holds(labels.get(one.getKey()), one.getOperator(), one.getValues()));
    }

    /** Returns whether the labels or fields of a node meet a requirement, which may also compare numbers. */
    public static boolean matches(NodeSelectorRequirement requirement, Map<String, String> labels) {
        return holds(labels.get(requirement.getKey()), requirement.getOperator(), requirement.getValues());
    }

    private static boolean holds(@Nullable String label, String operator, List<String> values) {
        if (label == null) {
            return operator.equals("NotIn") || operator.equals("DoesNotExist");
        }
        return switch (operator) {
            case "In" -> values.contains(label);
            case "NotIn" -> !values.contains(label);
            case "Gt" -> isLess(values.get(0), label);
            case "Lt" -> isLess(label, values.get(0));
            default -> operator.equals("Exists");
        };
    }

    private static boolean isLess(String left, String right) {
        String number = "-?\\d{1,18}";
        return left.matches(number) && right.matches(number) && Long.parseLong(left) < Long.parseLong(right);
    }
}
