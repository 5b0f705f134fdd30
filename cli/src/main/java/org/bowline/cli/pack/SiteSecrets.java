package org.bowline.cli.pack;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.applications.values.Values;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteDefinition.Application;
import org.bowline.site.file.SiteFileException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rule that an application's secrets come from secret variables, and that nothing else does. */
final class SiteSecrets {
    private SiteSecrets() {}

    /**
     * Returns the values that break the rule.
     *
     * @param pointer where the application is in the file
     * @param entry the application as it is written in the file
     * @param application the same with an example for each variable
     * @param declared JSON pointers to the values that the chart's schema marks as secret
     */
    static List<SiteFileException> problems(
            String pointer, JsonNode entry, Application application, Set<String> declared) {
        Set<String> secrets = secretsIn(application.values().deepCopy().asObject(), declared);
        List<String> allowed = entry.path("notSecret")
                .valueStream()
                .map(path -> Pointers.ofPath(path.asString("")))
                .toList();
        // A variable whose example is empty shows up only in the file's own values.
        Set<String> written = new TreeSet<>(secrets);
        if (entry.path("values") instanceof ObjectNode unresolved) {
            secretsIn(unresolved.deepCopy(), declared).stream()
                    .filter(place -> application.values().at(place).isString())
                    .forEach(written::add);
        }
        List<SiteFileException> problems = new ArrayList<>();
        for (String secret : written) {
            if (!application.secrets().containsKey(secret) && !allowed.contains(secret)) {
                problems.add(
                        new SiteFileException(
                                pointer + "/values" + secret,
                                "a secret must not be in the file. Use a variable of the type secret, or list the path under generate or notSecret"));
            }
        }
        for (String place : application.secrets().keySet()) {
            if (!secrets.contains(place)) {
                problems.add(
                        new SiteFileException(
                                pointer + "/values" + place,
                                "the site would show this value, because neither its name nor the chart's schema marks it as secret. If it is a URL with a password, give the variable such an example"));
            }
        }
        return problems;
    }

    private static Set<String> secretsIn(ObjectNode values, Set<String> declared) {
        return new Values(values, declared).secrets().keySet();
    }
}
