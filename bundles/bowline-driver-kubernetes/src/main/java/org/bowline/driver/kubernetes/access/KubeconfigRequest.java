package org.bowline.driver.kubernetes.access;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/**
 * A user's request for a kubeconfig.
 *
 * @param name describes where the file is used
 * @param role {@code view}, {@code edit} or {@code admin}, which is the default
 * @param namespaces where the role applies; by default, in the whole cluster
 * @param expiresIn a lifetime such as {@code 8h} or {@code 30d}; by default, the kubeconfig does not expire
 */
public record KubeconfigRequest(
        String name, Optional<String> role, Optional<List<String>> namespaces, Optional<String> expiresIn) {
    private static final int MAX_NAME = 64;
    private static final int MAX_NAMESPACES = 20;
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern LIFETIME = Pattern.compile("([1-9][0-9]{0,3})([smhd])");

    /** Returns what the kubeconfig would grant, or refuses with {@code REQUEST_INVALID}. */
    public Grant toGrant(Instant now) throws RefusedException {
        try {
            DisplayName.require(name, MAX_NAME);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "The name is not valid: " + e.getMessage(), e);
        }
        String chosen = role.orElse(Grant.ADMIN);
        if (!List.of(Grant.VIEW, Grant.EDIT, Grant.ADMIN).contains(chosen)) {
            throw invalid("The role must be view, edit or admin");
        }
        Instant created = now.truncatedTo(ChronoUnit.SECONDS);
        Instant expires = expiresIn.isPresent() ? created.plus(lifetime(expiresIn.get())) : null;
        return new Grant(name, chosen, validNamespaces(), created, expires);
    }

    private List<String> validNamespaces() throws RefusedException {
        if (namespaces.isEmpty()) {
            return List.of();
        }
        List<String> names = namespaces.get();
        if (names.isEmpty() || names.size() > MAX_NAMESPACES) { // a script's empty list must not grant everything
            throw invalid("Specify 1 to " + MAX_NAMESPACES + " namespaces, or omit them for the whole cluster");
        }
        if (!names.stream()
                .allMatch(one -> one != null && NAMESPACE.matcher(one).matches())) {
            throw invalid("A namespace must consist of up to 63 lower-case letters, digits and hyphens");
        }
        return names.stream().distinct().sorted().toList();
    }

    private static Duration lifetime(String text) throws RefusedException {
        Matcher parts = LIFETIME.matcher(text);
        if (!parts.matches()) {
            throw invalid("The lifetime must be a number from 1 to 9999 with the unit s, m, h or d, such as 8h");
        }
        ChronoUnit unit = switch (parts.group(2)) {
            case "s" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
        return Duration.of(Long.parseLong(parts.group(1)), unit);
    }

    private static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.REQUEST_INVALID, detail);
    }
}
