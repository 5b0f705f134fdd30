package org.bowline.content.chunk;

import org.bowline.base.archive.TarHeader;

/**
 * Follows the headers of a tar archive to find the data of its large members. It refuses nothing: behind a header whose
 * size it cannot read, such as the end mark, it finds no more members. It only chooses chunk boundaries from the size
 * fields of bytes that are pushed to it, and interprets no names or extended headers. One thread.
 */
final class TarMemberScanner {
    /** Bytes from which a member is large. */
    static final int LARGE = 1 << 20;

    /** Only so many large members of one archive are found, because each brings two short chunks. */
    static final int MAX_MEMBERS = 4096;

    private static final long NEVER = Long.MAX_VALUE;

    private final byte[] header = new byte[TarHeader.BLOCK];
    private int filled; // bytes of the header that were passed
    private long untilHeader; // bytes, not counting the data of a large member
    private long memberSize; // bytes of the large member that was found last
    private long memberLeft;
    private boolean atMemberEnd;
    private int members;

    /** Bytes from here to the end of a large member's data; 0 outside of one. */
    long memberLeft() {
        return memberLeft;
    }

    boolean isAtMemberStart() {
        return memberLeft > 0 && memberLeft == memberSize;
    }

    boolean isAtMemberEnd() {
        return atMemberEnd;
    }

    /** Passes the next bytes, but stops where a large member's data begins or ends. Answers how many it passed. */
    int pass(byte[] bytes, int from, int length) {
        boolean inMember = memberLeft > 0;
        int passed = inMember ? (int) Math.min(length, memberLeft) : passHeaders(bytes, from, length);
        memberLeft -= inMember ? passed : 0;
        atMemberEnd = inMember && memberLeft == 0;
        return passed;
    }

    private int passHeaders(byte[] bytes, int from, int length) {
        int at = 0;
        while (untilHeader < length - at) {
            at += (int) untilHeader;
            untilHeader = 0;
            int part = Math.min(header.length - filled, length - at);
            System.arraycopy(bytes, from + at, header, filled, part);
            at += part;
            filled = (filled + part) % header.length;
            if (filled == 0 && enter(new TarHeader(header).size())) {
                return at;
            }
        }
        untilHeader -= length - at;
        return length;
    }

    /** Answers whether it is a large member. */
    private boolean enter(long size) {
        if (size < 0 || members == MAX_MEMBERS) {
            untilHeader = NEVER;
        } else if (size < LARGE) {
            untilHeader = size + TarHeader.padding(size);
        } else {
            members++;
            memberSize = size;
            memberLeft = size;
            untilHeader = TarHeader.padding(size);
        }
        return memberLeft > 0;
    }
}
