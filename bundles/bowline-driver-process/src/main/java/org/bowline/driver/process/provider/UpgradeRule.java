package org.bowline.driver.process.provider;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.base.yaml.YamlSection;

/**
 * A provider's rule for upgrades from older versions.
 *
 * @param from the supported source versions, or prefixes such as {@code 1.30}; empty to allow any version
 * @param warning a warning to show the operator in the upgrade plan
 */
public record UpgradeRule(List<String> from, Optional<String> warning) {
    private static final Pattern WARNING = Pattern.compile("\\P{Cc}{1,500}");

    public UpgradeRule {
        from = List.copyOf(from);
    }

    /** Reads the {@code upgrade} key of a provider.yaml. */
    static UpgradeRule read(YamlSection top) {
        return top.section("upgrade")
                .map(section -> section.requireNoUnknownKeys(new UpgradeRule(
                        section.texts("from", ProviderYaml.VERSION.asMatchPredicate(), "a version such as 1.30"),
                        section.find("warning")
                                .map(node -> section.text("warning", WARNING, "one line of up to 500 characters")))))
                .orElse(new UpgradeRule(List.of(), Optional.empty()));
    }

    /** Whether an upgrade from the given version is allowed. */
    public boolean allowsUpgradeFrom(String version) {
        return from.isEmpty() || from.stream().anyMatch(prefix -> version.matches(Pattern.quote(prefix) + "(\\D.*)?"));
    }
}
