package org.bowline.driver.kubernetes.model;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.bowline.api.RefusedException;

/** Parses the cluster parameter that lists additional addresses for load balancers. */
final class AddressPool {
    static final String PARAMETER = "address-pool";

    private static final int MAX_SIZE = 64; // one host holds and announces them all

    private AddressPool() {}

    /**
     * @param text addresses and ranges such as {@code 192.0.2.10-192.0.2.19}, separated by commas or spaces
     * @throws RefusedException {@code parameter-invalid}
     */
    static List<String> parse(String text) throws RefusedException {
        Set<String> addresses = new LinkedHashSet<>();
        for (String range : text.split("[,\\s]+", -1)) {
            if (range.isEmpty()) {
                continue;
            }
            List<String> ends = List.of(range.split("-", 2));
            if (!ends.stream().allMatch(Subnet::isAddress)) {
                throw invalid("must list IPv4 addresses or ranges, such as 192.0.2.10-192.0.2.19, not '" + range + "'");
            }
            Subnet first = Subnet.of(ends.get(0), 32);
            long size = Subnet.of(ends.get(ends.size() - 1), 32).base() - first.base() + 1;
            if (size < 1) {
                throw invalid("has the range " + range + ", which ends before it begins");
            }
            if (size > MAX_SIZE - addresses.size()) {
                throw invalid("can have at most " + MAX_SIZE + " addresses");
            }
            LongStream.range(0, size).mapToObj(first::address).forEach(addresses::add);
        }
        return List.copyOf(addresses);
    }

    static RefusedException invalid(String problem) {
        return new RefusedException(ClusterConfig.INVALID, PARAMETER + " " + problem);
    }
}
