package org.bowline.power;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;

/**
 * The stored state of a rolling reboot.
 *
 * @param hosts in the order in which they are rebooted
 * @param index the position of the current host
 * @param driver the cluster's driver if its nodes are drained; otherwise empty
 * @param boot the current host's boot before it was drained
 * @param missing the replicas that workloads already lacked then
 */
public record RebootJob(
        List<Target> hosts, int index, Stage stage, String driver, String boot, Map<String, Integer> missing) {
    /** @param name the host's name when the operation was started */
    public record Target(HostId host, String name) {}

    /**
     * The steps for each host.
     *
     * <pre>
     * CHECK -> DRAIN -> REBOOT -> AWAIT_HOST -> UNCORDON -> AWAIT_WORKLOADS -> CHECK of the next host
     *            |        |           |
     *            |      RESUME        |   after a failure or a cancellation
     *            '--------'-----------'-> UNDO
     * </pre>
     */
    public enum Stage {
        CHECK,
        DRAIN,
        REBOOT,
        AWAIT_HOST,
        UNCORDON,
        AWAIT_WORKLOADS,
        RESUME,
        UNDO
    }

    public RebootJob {
        hosts = List.copyOf(hosts);
        missing = Map.copyOf(missing);
    }

    static RebootJob of(List<Target> hosts, String driver) {
        return new RebootJob(hosts, 0, Stage.CHECK, driver, "", Map.of());
    }

    Target current() {
        return hosts.get(index);
    }

    /** Returns the current host once it is being drained, unless its reboot has failed or was cancelled. */
    Set<HostId> restartingHosts() {
        return switch (stage) {
            case DRAIN, REBOOT, AWAIT_HOST, UNCORDON, AWAIT_WORKLOADS ->
                Set.of(current().host());
            case CHECK, RESUME, UNDO -> Set.of();
        };
    }

    RebootJob at(Stage next) {
        return new RebootJob(hosts, index, next, driver, boot, missing);
    }

    RebootJob checked(String currentBoot, Map<String, Integer> missingNow) {
        return new RebootJob(hosts, index, Stage.DRAIN, driver, currentBoot, missingNow);
    }

    /** Returns empty after the last host. */
    Optional<RebootJob> nextHost() {
        return index + 1 < hosts.size()
                ? Optional.of(new RebootJob(hosts, index + 1, Stage.CHECK, driver, "", Map.of()))
                : Optional.empty();
    }
}
