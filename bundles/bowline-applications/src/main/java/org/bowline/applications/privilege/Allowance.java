package org.bowline.applications.privilege;

import java.util.Set;

/**
 * What a confirmed plan allows.
 *
 * @param privileges the ids of those that the chart may have
 * @param declaresNamespace whether the release's namespace is among the chart's templates
 */
public record Allowance(Set<String> privileges, NamespaceLevel.Change level, boolean declaresNamespace) {
    public static final Allowance NONE = new Allowance(Set.of(), NamespaceLevel.Change.KEEP, false);

    public Allowance {
        privileges = Set.copyOf(privileges);
    }
}
