package org.bowline.site.plan;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.DisplayName;
import org.bowline.base.hash.Sha256;
import org.bowline.site.targets.Comparison;
import org.jspecify.annotations.Nullable;

/**
 * What a site package last set a target to, so that later changes by others can be recognised. It has only hashes,
 * which keeps the replicated log small. Immutable.
 *
 * @param hashes the hash of each value, by the hash of its name
 */
public record Baseline(Map<String, String> hashes) {
    /** Stands for a target that no site package has set. */
    public static final Baseline NONE = new Baseline(Map.of());

    private static final int HASH_DIGITS = 12;
    private static final int MAX_SHOWN = 60; // characters of a value

    public Baseline {
        hashes = Map.copyOf(hashes);
    }

    /** Returns the baseline of a target that is in its desired state. */
    public static Baseline of(Comparison settled) {
        Map<String, String> hashes = new HashMap<>();
        settled.desired().forEach((name, value) -> hashes.put(hash(name), hash(value)));
        return new Baseline(hashes);
    }

    /** Returns a short hash. It protects against accidents only. */
    static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_DIGITS);
    }

    /** Describes the values that would be overwritten, and that neither a site package nor a default has set. */
    public List<String> localChanges(Comparison target) {
        Set<String> names = new TreeSet<>(target.current().keySet());
        names.addAll(target.desired().keySet());
        names.removeIf(name ->
                Objects.equals(target.current().get(name), target.desired().get(name)));
        names.removeIf(name -> isExpected(name, target));
        if (names.contains(Comparison.VERSION) && !target.current().containsKey(Comparison.VERSION)) {
            return List.of("was removed at this site, and is installed again");
        }
        return names.stream()
                .map(name -> "%s is %s, and becomes %s"
                        .formatted(
                                name,
                                shown(target.current().get(name)),
                                shown(target.desired().get(name))))
                .toList();
    }

    private boolean isExpected(String name, Comparison target) {
        String current = target.current().get(name);
        String applied = hashes.get(hash(name));
        return applied == null
                ? Objects.equals(current, target.defaults().get(name))
                : current != null && applied.equals(hash(current));
    }

    private static String shown(@Nullable String value) {
        return value == null || value.isEmpty() ? "not set" : DisplayName.sanitise(value, MAX_SHOWN);
    }
}
