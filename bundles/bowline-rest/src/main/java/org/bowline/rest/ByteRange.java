package org.bowline.rest;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A byte range from a {@code Range} header.
 *
 * @param first the offset of the first byte
 * @param length the number of bytes, or 0 if the range cannot be satisfied
 */
record ByteRange(long first, long length) {
    private static final Pattern SINGLE_RANGE = Pattern.compile("bytes=([0-9]{0,18})-([0-9]{0,18})");

    /**
     * Parses a {@code Range} header for a resource of the given size. Returns empty if the header should be ignored
     * because it uses a unit other than bytes, has several ranges, or is malformed.
     */
    static Optional<ByteRange> of(String header, long size) {
        Matcher matcher = SINGLE_RANGE.matcher(header.strip());
        if (!matcher.matches()
                || (matcher.group(1).isEmpty() && matcher.group(2).isEmpty())) {
            return Optional.empty();
        }
        if (matcher.group(1).isEmpty()) {
            long suffix = Math.min(Long.parseLong(matcher.group(2)), size);
            return Optional.of(new ByteRange(size - suffix, suffix));
        }
        long first = Long.parseLong(matcher.group(1));
        long last = matcher.group(2).isEmpty() ? size - 1 : Long.parseLong(matcher.group(2));
        if (last < first && !matcher.group(2).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ByteRange(first, Math.max(0, Math.min(last, size - 1) - first + 1)));
    }

    /** Formats this range as a {@code Content-Range} value. */
    String header(long size) {
        return "bytes " + first + "-" + (first + length - 1) + "/" + size;
    }
}
