package org.bowline.content.chunk;

import org.bowline.base.application.SiteManifest;
import org.bowline.base.archive.TarHeader;

/**
 * Scans the headers of a tar archive to locate the data of its large members. It never rejects input, but simply stops
 * finding members after a header with no readable size, such as the end-of-archive marker. Only the size fields are
 * needed to choose chunk boundaries, so extended headers are ignored. Not thread-safe.
 *
 * <p>The parts of a site package are archives that become content items of their own. Their members are scanned as if
 * they were the package's, so that they have the same chunks in both places, and are stored and sent only once.
 */
final class TarMemberScanner {
    /** The minimum size of a large member, in bytes. */
    static final int LARGE = 1 << 20;

    /** The maximum number of large members per archive. A limit is needed because each adds two short chunks. */
    static final int MAX_MEMBERS = 4096;

    private static final long NEVER = Long.MAX_VALUE;

    private final byte[] header = new byte[TarHeader.BLOCK];
    private int filled; // header bytes read so far
    private long untilHeader; // bytes, not counting the data of a large member
    private long memberSize; // size of the most recent large member, in bytes
    private long memberLeft;
    private boolean atMemberEnd;
    private int members;
    private long partLeft; // bytes in the current part of a site package after the current member

    /** Returns the number of bytes left in the current large member, or 0 if not inside a large member. */
    long memberLeft() {
        return memberLeft;
    }

    boolean isAtMemberStart() {
        return memberLeft > 0 && memberLeft == memberSize;
    }

    boolean isAtMemberEnd() {
        return atMemberEnd;
    }

    /** Consumes the next bytes, stopping at the start or end of a large member's data. Returns the number consumed. */
    int advance(byte[] bytes, int from, int length) {
        boolean inMember = memberLeft > 0;
        int consumed = inMember ? (int) Math.min(length, memberLeft) : skipHeaders(bytes, from, length);
        memberLeft -= inMember ? consumed : 0;
        atMemberEnd = inMember && memberLeft == 0;
        return consumed;
    }

    private int skipHeaders(byte[] bytes, int from, int length) {
        int at = 0;
        while (untilHeader < length - at) {
            at += (int) untilHeader;
            untilHeader = 0;
            int part = Math.min(header.length - filled, length - at);
            System.arraycopy(bytes, from + at, header, filled, part);
            at += part;
            filled = (filled + part) % header.length;
            if (filled == 0 && enter(new TarHeader(header))) {
                return at;
            }
        }
        untilHeader -= length - at;
        return length;
    }

    /** Starts the next member, and returns whether it is large. */
    private boolean enter(TarHeader next) {
        long size = next.size();
        long padded = size + TarHeader.padding(size);
        if (partLeft > 0) {
            partLeft -= TarHeader.BLOCK;
            if (size < 0 || size > partLeft) { // the end of the part's own archive
                untilHeader = partLeft;
                partLeft = 0;
                return false;
            }
            partLeft -= padded;
        } else if (size >= LARGE && next.name().startsWith(SiteManifest.PARTS)) {
            partLeft = padded;
            return false;
        }
        if (size < 0 || members == MAX_MEMBERS) {
            untilHeader = NEVER;
        } else if (size < LARGE) {
            untilHeader = padded;
        } else {
            members++;
            memberSize = size;
            memberLeft = size;
            untilHeader = TarHeader.padding(size);
        }
        return memberLeft > 0;
    }
}
