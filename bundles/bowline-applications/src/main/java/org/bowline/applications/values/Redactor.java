package org.bowline.applications.values;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.settings.Settings;
import tools.jackson.core.io.JsonStringEncoder;

/** Removes known secrets from messages and logs, also if they are split into lines, quoted or encoded. Immutable. */
public final class Redactor {

    /** Replacing anything shorter would garble the text, and reveal the secret through the gaps. */
    private static final int MIN_LENGTH = 4;

    private final List<String> forms;

    public Redactor(Collection<String> secrets) {
        forms = secrets.stream()
                .flatMap(secret -> Stream.concat(
                        secret.lines().map(String::strip),
                        Stream.of(
                                new String(JsonStringEncoder.getInstance().quoteAsCharArray(secret)),
                                urlQuery(secret),
                                Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8)))))
                .filter(form -> form.length() >= MIN_LENGTH)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Encodes like the template function {@code urlquery}. */
    private static String urlQuery(String secret) {
        return URLEncoder.encode(secret, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    public String apply(String text) {
        String result = text;
        for (String form : forms) {
            result = result.replace(form, Settings.MASK);
        }
        return result;
    }
}
