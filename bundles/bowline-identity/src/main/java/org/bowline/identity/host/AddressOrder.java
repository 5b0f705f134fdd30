package org.bowline.identity.host;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.identity.IpLiteral;

/**
 * Chooses the machine's primary address, which is one that this host actually uses to reach its peers. The first
 * network interface is not a safe choice: it may be on another network, or even have the same address on every host.
 * Cluster workloads depend on the primary address, so it is stored in {@code data/identity/address}. It changes only if
 * the machine loses that address, or if peers have only been reachable through a different one for some time.
 */
final class AddressOrder {
    /** How long to wait for a failed network to recover before choosing another address. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

    private final StoredChoice first;
    private long usedAt; // nanoTime; guarded by this

    /**
     * @param data the agent's data directory
     * @throws IOException if the choice cannot be read
     */
    AddressOrder(Path data, long now) throws IOException {
        first = new StoredChoice(data, "address", AddressOrder::check);
        usedAt = now;
    }

    static void check(String address) {
        if (IpLiteral.parse(address).isEmpty()) {
            throw new IllegalArgumentException(address + " is not an IP address");
        }
    }

    /** Returns the addresses with the primary address first, if it is among them. */
    List<String> inOrder(List<String> addresses) {
        return first.first(addresses);
    }

    /**
     * Checks whether the primary address is still in use, and chooses another if necessary.
     *
     * @param addresses all addresses of the machine
     * @param peers the addresses of the currently connected peers
     * @param sourceAddress returns the local address that is used to reach a peer
     * @param now a monotonic time in nanoseconds
     * @throws IOException if a disk error occurs; the primary address is then unchanged
     */
    synchronized void review(
            List<String> addresses,
            Collection<String> peers,
            Function<String, Optional<String>> sourceAddress,
            long now)
            throws IOException {
        List<String> used = new ArrayList<>();
        for (String peer : peers) {
            String own = sourceAddress.apply(peer).orElse("");
            if (own.equals(first.get()) && addresses.contains(own)) {
                usedAt = now;
                return; // skip the remaining peers, of which there may be hundreds
            }
            used.add(own);
        }
        if (addresses.contains(first.get()) && now - usedAt <= GRACE_PERIOD.toNanos()) {
            return;
        }
        Optional<String> next = addresses.stream().filter(used::contains).findFirst();
        if (next.isPresent()) {
            first.set(next.get());
            usedAt = now;
        }
    }
}
