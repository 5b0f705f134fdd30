package org.bowline.driver.process.provider;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.base.yaml.YamlSection;

/**
 * What a provider says about the step between a lower version and its own.
 *
 * @param from the lower versions that it may follow, or their first numbers such as {@code 1.30}; empty for all
 * @param warning what the plan of that step tells the operator
 */
public record UpgradeRule(List<String> from, Optional<String> warning) {
    private static final Pattern WARNING = Pattern.compile("\\P{Cc}{1,500}");

    public UpgradeRule {
        from = List.copyOf(from);
    }

    /** Reads the key {@code upgrade} of a provider.yaml. */
    static UpgradeRule read(YamlSection top) {
        return top.section("upgrade")
                .map(section -> section.end(new UpgradeRule(
                        section.texts("from", ProviderYaml.VERSION.asMatchPredicate(), "a version such as 1.30"),
                        section.find("warning")
                                .map(there -> section.text("warning", WARNING, "one line of up to 500 characters")))))
                .orElse(new UpgradeRule(List.of(), Optional.empty()));
    }

    /** Whether it may follow that version. */
    public boolean follows(String version) {
        return from.isEmpty() || from.stream().anyMatch(begin -> version.matches(Pattern.quote(begin) + "(\\D.*)?"));
    }
}
