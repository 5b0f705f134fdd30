package org.bowline.installer;

import java.util.Properties;
import java.util.Set;
import org.bowline.base.installer.BlankSeparatedList;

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
        file.setProperty("known", BlankSeparatedList.line(known));
        file.setProperty("satisfied", BlankSeparatedList.line(satisfied));
        return file;
    }

    static ComponentBaseline read(Properties file) {
        return new ComponentBaseline(
                BlankSeparatedList.of(file.getProperty("known", "")),
                BlankSeparatedList.of(file.getProperty("satisfied", "")));
    }
}
