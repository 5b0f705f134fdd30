package org.bowline.api.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A form on the page Configuration, in {@code site:config-set} and in {@code /api/v1/config}. Register it as a service,
 * and declare its fields with the OSGi Metatype annotations in the same bundle:
 *
 * <pre>
 * &#64;Component
 * public final class HelloForm implements SettingsForm {
 *     static final String PID = "com.example.hello";
 *
 *     &#64;ObjectClassDefinition(id = PID, name = "Hello", description = "How hosts greet each other.")
 *     public &#64;interface Config {
 *         &#64;AttributeDefinition(name = "Greeting", description = "Sent to the other hosts.", max = "40")
 *         String greeting() default "hello";
 *     }
 *
 *     &#64;Override
 *     public String pid() {
 *         return PID;
 *     }
 * }
 * </pre>
 *
 * <p><b>Fields</b> are of type {@code String}, {@code int}, {@code long}, {@code boolean} or an enum, or an array of
 * these. {@code min} and {@code max} limit a number or the length of a text; a text with a {@code max} above 1000 may
 * have several lines. {@code type = AttributeType.PASSWORD} makes a single text a secret, in a form of the group only.
 * Stored values outlive updates, so do not change the type of a field.
 *
 * <p><b>Values</b> arrive through Configuration Admin: give a component {@code configurationPid = PID}, and a method
 * with {@code @Activate @Modified} that takes the {@code Config}. It may see the defaults for a moment after the bundle
 * was first installed. Secrets are never in Configuration Admin: read them with {@link Settings#effective}.
 *
 * <p><b>Life cycle.</b> The form is shown while the service is registered. Without it, the values stay stored but
 * hidden, and the host reports the setting as pending. The configuration is kept for a minute, so that an update of the
 * bundle does not reset it. An invalid form, or the second form of a PID, is ignored and makes the host unhealthy.
 *
 * <p>The component must not reference {@link Settings}, which would be a cycle. Any thread calls its methods; they must
 * not block.
 *
 * @since 1.1
 */
@ConsumerType
public interface SettingsForm {
    /** The id of the {@code @ObjectClassDefinition}, and the PID of the configuration. */
    String pid();

    /** Whether the group shares the values, or each host has its own. */
    default Setting.Scope scope() {
        return Setting.Scope.GROUP;
    }

    /** What the values must satisfy besides the types and limits of their fields. */
    default Check check() {
        return values -> Optional.empty();
    }

    /** Validates values before they are stored. */
    @ConsumerType
    @FunctionalInterface
    interface Check {
        /**
         * What is wrong with the values, as a sentence for the user; empty if they are valid.
         *
         * @param values by field, only of the fields that differ from their defaults; a secret is an opaque id
         */
        Optional<String> problem(Map<String, List<String>> values);

        /**
         * Requires that each value of a field is valid. The message quotes no value, since it may be a misplaced key.
         *
         * @param expected completes the sentence "FIELD is not …"
         */
        static Check each(String field, Predicate<String> valid, String expected) {
            return values -> {
                List<String> all = values.getOrDefault(field, List.of());
                for (int at = 0; at < all.size(); at++) {
                    if (!valid.test(all.get(at))) {
                        return Optional.of(field + (all.size() > 1 ? " " + (at + 1) : "") + " is not " + expected);
                    }
                }
                return Optional.empty();
            };
        }

        /** Requires both, and reports the first problem. */
        default Check and(Check other) {
            return values -> problem(values).or(() -> other.problem(values));
        }
    }
}
