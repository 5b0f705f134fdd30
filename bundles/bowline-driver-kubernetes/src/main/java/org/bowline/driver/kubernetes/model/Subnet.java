package org.bowline.driver.kubernetes.model;

import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.identity.IpLiteral;

/**
 * An IPv4 address range.
 *
 * @param base the first address, as an unsigned 32-bit number
 * @param prefix the prefix length in bits
 */
public record Subnet(long base, int prefix) {
    /** Clears the host bits of the base. */
    public Subnet {
        base &= -1L << (32 - prefix);
    }

    /** Parses CIDR notation. Returns empty if the text is malformed or has host bits set. */
    public static Optional<Subnet> parse(String cidr) {
        String[] parts = cidr.split("/", -1);
        return parts.length == 2 && isAddress(parts[0]) && parts[1].matches("[12]?\\d|3[0-2]")
                ? Optional.of(of(parts[0], Integer.parseInt(parts[1])))
                        .filter(s -> s.address(0).equals(parts[0]))
                : Optional.empty();
    }

    /** Returns the range that contains a valid IPv4 address. */
    public static Subnet of(String address, int prefix) {
        return new Subnet(
                Stream.of(address.split("\\.")).mapToLong(Long::parseLong).reduce(0, (a, b) -> a << 8 | b), prefix);
    }

    /** Returns whether the text is an IPv4 address in dotted notation. */
    public static boolean isAddress(String text) {
        return !text.contains(":") && IpLiteral.parse(text).isPresent();
    }

    /** Returns the number of addresses. */
    public long size() {
        return 1L << (32 - prefix);
    }

    /** Returns the address at an offset from the base. */
    public String address(long offset) {
        long ip = base + offset;
        return (ip >> 24 & 255) + "." + (ip >> 16 & 255) + "." + (ip >> 8 & 255) + "." + (ip & 255);
    }

    public boolean contains(String address) {
        return isAddress(address) && of(address, prefix).equals(this);
    }

    /** Returns whether a machine in this network can have the address, which excludes the first and the last. */
    public boolean isHostAddress(String address) {
        return contains(address) && !address.equals(address(0)) && !address.equals(address(size() - 1));
    }

    public boolean overlaps(Subnet other) {
        return base < other.base + other.size() && other.base < base + size();
    }

    @Override
    public String toString() {
        return address(0) + "/" + prefix;
    }
}
