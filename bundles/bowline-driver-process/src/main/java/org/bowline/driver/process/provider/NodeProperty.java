package org.bowline.driver.process.provider;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bowline.api.cluster.Assignment.Peer;

/** What can be said of a node: the word behind the dot in {@code node.name}. */
enum NodeProperty {
    ID(node -> node.host().value()),
    NAME(Peer::name),
    ADDRESS(Peer::address),
    /** The address as it is written in a URL. */
    HOST(node -> node.address().contains(":") ? "[" + node.address() + "]" : node.address()),
    ROLE(node -> node.role().word());

    private final Function<Peer, String> value;

    NodeProperty(Function<Peer, String> value) {
        this.value = value;
    }

    /** The names of all variables of a node that is called so. */
    static Stream<String> variables(String node) {
        return Arrays.stream(values()).map(word -> node + "." + word.name().toLowerCase(Locale.ROOT));
    }

    /** The value of one of them. */
    static String of(String variable, Peer node) {
        String word = variable.substring(variable.indexOf('.') + 1);
        return valueOf(word.toUpperCase(Locale.ROOT)).value.apply(node);
    }
}
