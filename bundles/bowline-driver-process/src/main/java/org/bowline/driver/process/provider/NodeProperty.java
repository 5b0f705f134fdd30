package org.bowline.driver.process.provider;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;

/** A node property that templates can use, such as {@code name} in {@code node.name}. */
enum NodeProperty {
    ID,
    NAME,
    ADDRESS,
    /** The address in URL form, with brackets around an IPv6 address. */
    HOST,
    ROLE;

    private String valueFor(Peer node) {
        return switch (this) {
            case ID -> node.host().value();
            case NAME -> node.name();
            case ADDRESS -> node.address();
            case HOST -> node.address().contains(":") ? "[" + node.address() + "]" : node.address();
            case ROLE -> node.role().label();
        };
    }

    /** Returns the names of all node variables with the given prefix. */
    static Stream<String> variables(String node) {
        return Arrays.stream(values()).map(word -> node + "." + word.name().toLowerCase(Locale.ROOT));
    }

    /** Returns the value of a variable for the given node. */
    static String of(String variable, Peer node) {
        String word = variable.substring(variable.indexOf('.') + 1);
        return valueOf(word.toUpperCase(Locale.ROOT)).valueFor(node);
    }
}
