package org.bowline.driver.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;

/**
 * The result of a node's checks of the paths that applications use.
 *
 * @param states the state of each check; a missing one is unknown
 * @param problem the first failure, as a sentence that names the host or the Service; empty if no check has failed
 * @param fix empty if no check has failed
 * @param services the {@code namespace/name} of the only Services that the problem affects, at most
 *     {@link #MAX_SERVICES}; empty if it may affect more
 * @param ownFault whether the cause is probably on the reporting node
 */
public record CheckReport(
        Map<Check, State> states, String problem, String fix, List<String> services, boolean ownFault) {
    /** The report of a node that has not run its checks since its components last started. */
    public static final CheckReport NONE = new CheckReport(Map.of(), "", "", List.of(), false);

    public static final int MAX_SERVICES = 2;

    // In characters; the report must fit in presence.
    private static final int MAX_PROBLEM = 320;
    private static final int MAX_FIX = 210;
    private static final int MAX_NAME = 127;

    /** The checks, in the order in which they run. */
    public enum Check {
        /** A pod resolves a name through the DNS Service. */
        @JsonProperty("dns")
        DNS,
        /** A pod connects to pods on other nodes. */
        @JsonProperty("pod-network")
        POD_NETWORK,
        /** A pod connects to the API through its Service. */
        @JsonProperty("api-service")
        API_SERVICE,
        /** No other machine uses the virtual IP. */
        @JsonProperty("virtual-ip")
        VIRTUAL_IP,
        /** The load balancers and NodePorts accept connections. */
        @JsonProperty("published-ports")
        PUBLISHED_PORTS
    }

    /** The state of one check. */
    public enum State {
        @JsonProperty("passed")
        PASSED,
        @JsonProperty("failed")
        FAILED,
        /** There is nothing to check, such as another node or a published port. */
        @JsonProperty("skipped")
        SKIPPED,
        /** The check has not run, or depends on one that has failed. */
        @JsonProperty("unknown")
        UNKNOWN
    }

    public CheckReport {
        states = Map.copyOf(states);
        problem = shorten(problem, MAX_PROBLEM);
        fix = shorten(fix, MAX_FIX);
        services = services.size() > MAX_SERVICES
                ? List.of()
                : services.stream().map(name -> shorten(name, MAX_NAME)).toList();
    }

    /** A firewall rule can contain any character, but each must take only one byte in JSON. */
    private static String shorten(String text, int length) {
        return text.substring(0, Math.min(text.length(), length)).replaceAll("[^ -~]|[\"\\\\]", "?");
    }

    public State state(Check check) {
        return states.getOrDefault(check, State.UNKNOWN);
    }

    /** Returns whether the result of every check is known. */
    public boolean complete() {
        return Stream.of(Check.values()).allMatch(check -> state(check) != State.UNKNOWN);
    }

    public Optional<Reason> failure() {
        return problem.isEmpty() ? Optional.empty() : Optional.of(new Reason(problem, fix));
    }
}
