package org.bowline.applications.privilege;

import java.util.Set;

/**
 * What a confirmed plan allows.
 *
 * @param privileges the ids of those that the chart may have
 */
public record Allowance(Set<String> privileges, NamespaceLevel.Change level) {
    public static final Allowance NONE = new Allowance(Set.of(), NamespaceLevel.Change.KEEP);

    public Allowance {
        privileges = Set.copyOf(privileges);
    }
}
