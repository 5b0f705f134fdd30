package org.bowline.installer;

import java.util.Properties;
import java.util.Set;
import org.bowline.base.installer.SpaceSeparatedList;

/**
 * The components that existed when an install request started, each named {@code bundle/component}.
 *
 * @param known all components
 * @param satisfied the components that were satisfied
 */
record ComponentBaseline(Set<String> known, Set<String> satisfied) {
    static final ComponentBaseline NOTHING = new ComponentBaseline(Set.of(), Set.of());

    ComponentBaseline {
        known = Set.copyOf(known);
        satisfied = Set.copyOf(satisfied);
    }

    Properties write() {
        Properties file = new Properties();
        file.setProperty("known", SpaceSeparatedList.format(known));
        file.setProperty("satisfied", SpaceSeparatedList.format(satisfied));
        return file;
    }

    static ComponentBaseline read(Properties file) {
        return new ComponentBaseline(
                SpaceSeparatedList.parse(file.getProperty("known", "")),
                SpaceSeparatedList.parse(file.getProperty("satisfied", "")));
    }
}
