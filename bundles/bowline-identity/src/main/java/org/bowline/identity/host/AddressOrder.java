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
 * Which of the machine's addresses comes first: one over which this host talks with others. The first network card may
 * lead elsewhere, and may even have the same address on every host. The choice lies in {@code data/identity/address},
 * since what runs in a cluster goes by it: it stays until the machine has lost that address, or nobody has been reached
 * over it for a while and somebody is over another.
 */
final class AddressOrder {
    /** A network that broke may be back within this time. */
    private static final Duration LAPSE = Duration.ofMinutes(10);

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
            throw new IllegalArgumentException(address + " is no address");
        }
    }

    /** The same addresses with the chosen one first, if it is among them. */
    List<String> inOrder(List<String> addresses) {
        return first.first(addresses);
    }

    /**
     * Looks whether the choice still holds.
     *
     * @param addresses all of the machine
     * @param others where others are that this host talks with now
     * @param towards the address of this machine that leads to another's
     * @param now a clock that only goes forward, in nanoseconds
     * @throws IOException if the disk fails; the old choice stays
     */
    synchronized void review(
            List<String> addresses, Collection<String> others, Function<String, Optional<String>> towards, long now)
            throws IOException {
        List<String> used = new ArrayList<>();
        for (String other : others) {
            String own = towards.apply(other).orElse("");
            if (own.equals(first.get()) && addresses.contains(own)) {
                usedAt = now;
                return; // the others need not be asked about: there may be hundreds
            }
            used.add(own);
        }
        if (addresses.contains(first.get()) && now - usedAt <= LAPSE.toNanos()) {
            return;
        }
        Optional<String> next = addresses.stream().filter(used::contains).findFirst();
        if (next.isPresent()) {
            first.set(next.get());
            usedAt = now;
        }
    }
}
