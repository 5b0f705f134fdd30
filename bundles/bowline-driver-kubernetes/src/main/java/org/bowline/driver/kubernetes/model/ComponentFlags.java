package org.bowline.driver.kubernetes.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterParameter;

/**
 * The flags that an admin adds to those of Bowline.
 *
 * @param byComponent the words {@code --name} or {@code --name=value}, by program name; no list is empty
 */
public record ComponentFlags(Map<String, List<String>> byComponent) {
    public static final ComponentFlags NONE = new ComponentFlags(Map.of());

    /** The highest {@code --max-pods}. An admission policy holds each kubelet to it. */
    public static final int MAX_PODS = 256;

    private static final String QUOTA = "--quota-backend-bytes=";
    private static final long DEFAULT_QUOTA = 2L << 30; // bytes; that of etcd
    private static final Pattern FLAG = Pattern.compile("--([a-z0-9][a-z0-9-]*)(=.*)?");

    /** These hide, move or endanger data, or replace Bowline's flags, while the node can still appear healthy. */
    private static final Pattern UNSAFE = Pattern.compile("help|version|config|config-file|write-config-to|cleanup"
            + "|wal-dir|force-new-cluster|unsafe-.*|discovery.*|initial-cluster.*|etcd-prefix|etcd-servers-overrides"
            + "|storage-.*|root|root-dir|state|address|port|secure-port|bind-address|authorization-mode");

    /** Bowline sets these, but does not depend on them. An admin's flag comes later, and so takes precedence. */
    private static final Pattern ADJUSTABLE = Pattern.compile("audit-log-max(size|backup|age)|audit-policy-file"
            + "|admission-control-config-file|service-account-extend-token-expiration|terminated-pod-gc-threshold");

    public ComponentFlags {
        byComponent = Collections.unmodifiableMap(new TreeMap<>(byComponent));
    }

    /** Returns one parameter for each component. */
    static List<ClusterParameter> form() {
        return Components.ALL.stream()
                .map(component -> new ClusterParameter(
                        parameter(component),
                        "Additional flags of " + component,
                        "Flags of the form --name=value, separated by spaces.",
                        false,
                        "",
                        true,
                        true))
                .toList();
    }

    private static String parameter(String component) {
        return component + "-flags";
    }

    /** @throws RefusedException {@code parameter-invalid}, naming the parameter and the flag */
    static ComponentFlags parse(Map<String, String> parameters) throws RefusedException {
        Map<String, List<String>> flags = new HashMap<>();
        for (String component : Components.ALL) {
            String text = parameters.getOrDefault(parameter(component), "").strip();
            if (!text.isEmpty()) {
                List<String> words = List.of(text.split("\\s+"));
                for (String word : words) {
                    check(component, word);
                }
                flags.put(component, words);
            }
        }
        return new ComponentFlags(flags);
    }

    private static void check(String component, String word) throws RefusedException {
        Matcher flag = FLAG.matcher(word);
        if (!flag.matches()) {
            throw new RefusedException(
                    ClusterConfig.INVALID,
                    "%s must contain only words of the form --name=value, not '%s'"
                            .formatted(parameter(component), word));
        }
        String name = flag.group(1);
        if (name.equals("max-pods") && !isAllowedPodLimit(word.substring(word.indexOf('=') + 1))) {
            throw new RefusedException(
                    ClusterConfig.INVALID,
                    "%s must set --max-pods to a decimal number of at most %d"
                            .formatted(parameter(component), MAX_PODS));
        }
        boolean generated = Templates.source(component + ".args")
                .lines()
                .anyMatch(line -> line.equals("--" + name) || line.startsWith("--" + name + "="));
        if ((generated && !ADJUSTABLE.matcher(name).matches())
                || UNSAFE.matcher(name).matches()) {
            throw new RefusedException(
                    ClusterConfig.INVALID,
                    "%s cannot contain --%s, because Bowline depends on its value"
                            .formatted(parameter(component), name));
        }
    }

    /** The kubelet would also accept a sign, and octal or hexadecimal digits. */
    private static boolean isAllowedPodLimit(String value) {
        return value.matches("[1-9]\\d{0,8}") && Integer.parseInt(value) <= MAX_PODS;
    }

    public List<String> of(String component) {
        return byComponent.getOrDefault(component, List.of());
    }

    /** Returns the size in bytes at which etcd's database is full. As in etcd, a negative flag means no limit. */
    public long etcdQuota() {
        long bytes = of("etcd").stream()
                .filter(word -> word.matches(QUOTA + "-?\\d{1,18}"))
                .map(word -> Long.parseLong(word.substring(QUOTA.length())))
                .reduce(0L, (earlier, later) -> later);
        if (bytes == 0) {
            return DEFAULT_QUOTA;
        }
        return bytes < 0 ? Long.MAX_VALUE : bytes;
    }

    /** Returns a copy that has the other flags' quota instead of its own. */
    public ComponentFlags withEtcdQuotaOf(ComponentFlags other) {
        List<String> words = Stream.concat(
                        of("etcd").stream().filter(word -> !word.startsWith(QUOTA)),
                        other.of("etcd").stream().filter(word -> word.startsWith(QUOTA)))
                .toList();
        Map<String, List<String>> flags = new HashMap<>(byComponent);
        flags.put("etcd", words);
        flags.values().removeIf(List::isEmpty);
        return new ComponentFlags(flags);
    }

    /** Returns whether these flags differ from the earlier ones only by omissions. */
    public boolean addsNothingTo(ComponentFlags earlier) {
        return Components.ALL.stream()
                .allMatch(component -> earlier.of(component).containsAll(of(component)));
    }

    /** Returns a hash that is the same on every host, and small enough for presence. */
    public int fingerprint() {
        return byComponent.toString().hashCode();
    }
}
