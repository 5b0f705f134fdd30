package org.bowline.api.update;

import java.util.List;
import org.bowline.api.UntrustedText;

/**
 * The OSGi bundles and components of one agent.
 *
 * @param bundles all OSGi bundles, sorted by id
 */
public record Inventory(List<BundleRow> bundles) {
    public Inventory {
        bundles = List.copyOf(bundles);
    }

    /**
     * One OSGi bundle.
     *
     * @param id the bundle id in the OSGi framework
     * @param symbolicName the symbolic name
     * @param version the bundle version
     * @param state the OSGi state in lower case, such as {@code active} or {@code resolved}
     * @param ours whether the bundle is a Bowline module or a plug-in, rather than part of the platform
     * @param components the bundle's Declarative Services components
     */
    public record BundleRow(
            long id, String symbolicName, String version, String state, boolean ours, List<ComponentRow> components) {
        public BundleRow {
            symbolicName = UntrustedText.wellFormed(symbolicName);
            version = UntrustedText.wellFormed(version);
            state = UntrustedText.wellFormed(state);
            components = List.copyOf(components);
        }
    }

    /**
     * One component configuration.
     *
     * @param name the component name
     * @param state {@code active}, {@code satisfied}, {@code unsatisfied}, {@code failed} or {@code disabled}
     * @param reason the unsatisfied dependency or the error; empty if there is no problem
     */
    public record ComponentRow(String name, String state, String reason) {
        public ComponentRow {
            name = UntrustedText.wellFormed(name);
            state = UntrustedText.wellFormed(state);
            reason = UntrustedText.wellFormed(reason);
        }
    }
}
