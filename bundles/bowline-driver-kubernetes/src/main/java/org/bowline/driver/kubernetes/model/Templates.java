package org.bowline.driver.kubernetes.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders the configuration templates that are stored beside this class. Thread-safe. */
public final class Templates {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final Map<String, String> CACHE = new ConcurrentHashMap<>();

    private Templates() {}

    /** Replaces each {@code ${name}} in a template. Values are not escaped, and none may be missing. */
    public static String render(String template, Map<String, ?> values) {
        return VARIABLE.matcher(source(template))
                .replaceAll(found ->
                        Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)), found::group)
                                .toString()));
    }

    /** Returns a template with its variables. */
    static String source(String template) {
        return CACHE.computeIfAbsent(template, Templates::load);
    }

    private static String load(String template) {
        try (InputStream in = Templates.class.getResourceAsStream(template)) {
            return new String(Objects.requireNonNull(in, template).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
