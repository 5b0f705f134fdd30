package org.bowline.driver.process.provider;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.bowline.driver.process.run.PreparedCommand;

/**
 * A command as its author wrote it.
 *
 * @param words the program and its arguments, or one line for a shell
 * @param shell whether it is such a line
 * @param environment what it finds there
 * @param within how long it may take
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
