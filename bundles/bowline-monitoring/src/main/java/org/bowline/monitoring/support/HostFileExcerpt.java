package org.bowline.monitoring.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Shows {@code etc/bowline.yaml} without its comments, and with the values of only those keys that hold no secret. */
final class HostFileExcerpt {
    private static final Pattern HARMLESS =
            Pattern.compile("(stylus\\.)?(enableMultiNode|installationMode|managementMode)"
                    + "|name|deploymentMode|osRelease|workloadMarkers|addresses|hostNames|bind|transports?|discovery"
                    + "|ports\\.(ui|registry|tls|ssh)|store\\.quota|system\\.(apply|root)");

    private HostFileExcerpt() {}

    static String read(Path file) throws IOException {
        Object all;
        try {
            all = new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(file));
        } catch (YAMLException e) { // its message quotes the file, so it must not reach a log
            throw new IOException("it is not valid YAML");
        }
        StringBuilder text = new StringBuilder();
        if (all instanceof Map<?, ?> keys) {
            keys.forEach((key, value) -> {
                if (value instanceof Map<?, ?> inner) {
                    inner.forEach((innerKey, innerValue) -> text.append(line(key + "." + innerKey, innerValue)));
                } else {
                    text.append(line(String.valueOf(key), value));
                }
            });
        }
        return text.toString();
    }

    private static String line(String key, Object value) {
        return key + ": " + (HARMLESS.matcher(key).matches() ? value : Redaction.HIDDEN) + "\n";
    }
}
