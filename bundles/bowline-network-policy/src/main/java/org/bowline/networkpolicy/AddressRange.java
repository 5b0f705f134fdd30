package org.bowline.networkpolicy;

import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** IPv4 addresses from one to another, both included, as unsigned 32-bit numbers. */
record AddressRange(long first, long last) {
    private static final Pattern CIDR =
            Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})(?:/(\\d{1,2}))?");

    /** Parses an address or a network, whose host bits are ignored. Returns empty for IPv6, which pods do not have. */
    static Optional<AddressRange> parse(String text) {
        Matcher parts = CIDR.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long address = 0;
        for (int group = 1; group <= 4; group++) {
            address = address << 8 | Long.parseLong(parts.group(group));
        }
        long size = parts.group(5) == null ? 1 : 1L << (32 - Integer.parseInt(parts.group(5)));
        return Optional.of(new AddressRange(address & -size, (address & -size) + size - 1));
    }

    /** Returns the addresses of a block without its exceptions. */
    static List<AddressRange> of(IPBlock block) {
        List<AddressRange> ranges = parse(block.getCidr()).stream().toList();
        for (AddressRange except :
                block.getExcept().stream().flatMap(cidr -> parse(cidr).stream()).toList()) {
            ranges = ranges.stream().flatMap(range -> range.without(except)).toList();
        }
        return ranges;
    }

    private Stream<AddressRange> without(AddressRange other) {
        return Stream.of(
                        new AddressRange(first, Math.min(last, other.first - 1)),
                        new AddressRange(Math.max(first, other.last + 1), last))
                .filter(part -> part.first <= part.last);
    }

    /** Returns the same addresses as sorted ranges that do not overlap, which is what a set of nftables needs. */
    static List<AddressRange> merge(Collection<AddressRange> ranges) {
        List<AddressRange> merged = new ArrayList<>();
        for (AddressRange range : ranges.stream()
                .sorted(Comparator.comparingLong(AddressRange::first))
                .toList()) {
            int end = merged.size() - 1;
            if (end >= 0 && range.first <= merged.get(end).last + 1) {
                merged.set(end, new AddressRange(merged.get(end).first, Math.max(merged.get(end).last, range.last)));
            } else {
                merged.add(range);
            }
        }
        return merged;
    }

    boolean contains(String address) {
        return parse(address)
                .filter(one -> one.first >= first && one.last <= last)
                .isPresent();
    }

    @Override
    public String toString() {
        return first == last ? text(first) : text(first) + "-" + text(last);
    }

    private static String text(long ip) {
        return (ip >> 24 & 255) + "." + (ip >> 16 & 255) + "." + (ip >> 8 & 255) + "." + (ip & 255);
    }
}
