package org.bowline.driver.process.provider;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.bowline.base.supervisor.PreparedCommand;

/**
 * A command as written in {@code provider.yaml}, before its variables are expanded.
 *
 * @param words the program and its arguments, or a single shell command line
 * @param shell whether the command is a shell command line
 * @param environment the environment variables
 * @param within the timeout
 */
record CommandTemplate(List<Template> words, boolean shell, Map<String, Template> environment, Duration within) {
    CommandTemplate {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    PreparedCommand fill(UnaryOperator<String> values) {
        Map<String, String> filled = new TreeMap<>();
        environment.forEach((name, text) -> filled.put(name, text.fill(values)));
        if (!shell) {
            return new PreparedCommand(
                    words.stream().map(word -> word.fill(values)).toList(), filled, within);
        }
        Template line = words.get(0);
        for (String variable : line.variables()) {
            filled.put(Template.environmentName(variable), values.apply(variable));
        }
        return new PreparedCommand(List.of("/bin/sh", "-c", line.shellLine()), filled, within);
    }
}
