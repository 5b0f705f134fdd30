package org.bowline.site.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bowline.api.DisplayName;
import org.bowline.site.file.Variable;

/**
 * The values of a package's variables. What the user has entered overrides what the site remembers, which overrides the
 * defaults.
 *
 * @param remembered may have values for other variables, and values that are no longer valid
 */
public record Answers(List<Variable> variables, Map<String, String> remembered, Map<String, String> entered) {
    /** Returns the valid value of a variable, if it has one. */
    public Optional<String> value(Variable variable) {
        if (entered.containsKey(variable.name()) || variable.isSecret()) {
            return valid(variable, entered);
        }
        return valid(variable, remembered).or(variable::defaultValue);
    }

    private static Optional<String> valid(Variable variable, Map<String, String> values) {
        return Optional.ofNullable(values.get(variable.name()))
                .filter(value -> variable.problem(value).isEmpty());
    }

    /** Returns the valid values of the secret variables, or of the others. */
    public Map<String, String> values(boolean secret) {
        Map<String, String> values = new TreeMap<>();
        for (Variable variable : variables) {
            if (variable.isSecret() == secret) {
                value(variable).ifPresent(value -> values.put(variable.name(), value));
            }
        }
        return values;
    }

    /** Returns the valid values of all variables. */
    public Map<String, String> all() {
        Map<String, String> all = values(false);
        all.putAll(values(true));
        return all;
    }

    /** Returns what the site should remember. A default is left out, so that a later package can change it. */
    public Map<String, String> toRemember() {
        Map<String, String> values = values(false);
        values.keySet().retainAll(entered.keySet());
        return values;
    }

    /** Returns a sentence for each value that is unknown, invalid or missing. A secret may be missing. */
    List<String> problems(List<String> hostNames) {
        List<String> problems = new ArrayList<>();
        Set<String> unknown = new TreeSet<>(entered.keySet());
        for (Variable variable : variables) {
            unknown.remove(variable.name());
            problem(variable, hostNames).ifPresent(problems::add);
        }
        unknown.forEach(name -> problems.add("The package has no variable " + DisplayName.sanitise(name, 64)));
        return problems;
    }

    /** Returns why a variable needs another value, for example because its host has been renamed. */
    Optional<String> problem(Variable variable, List<String> hostNames) {
        Optional<String> value = value(variable);
        if (value.isEmpty() && entered.containsKey(variable.name())) {
            return variable.problem(entered.get(variable.name()));
        }
        if (value.isEmpty()) {
            return variable.isSecret() ? Optional.empty() : Optional.of(variable.name() + " needs a value");
        }
        return value.filter(
                        name -> variable.type() == Variable.Type.HOST && !name.isEmpty() && !hostNames.contains(name))
                .map(name -> variable.name() + " must be the name of a linked host, but is " + name);
    }

    @Override
    public String toString() {
        return "answers for " + entered.keySet(); // the values can be secret
    }
}
