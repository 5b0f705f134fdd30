package org.bowline.time;

import java.io.IOException;
import org.bowline.base.libc.CLibrary;

/** Corrects the clock gradually, so that it never jumps or runs backwards. */
interface Slew {
    /** Uses adjtime(3). Linux then changes the clock's rate by 0.05 %, which corrects a second in 33 minutes. */
    Slew KERNEL = offset -> {
        long[] timeval = {Math.floorDiv(offset, 1000), Math.floorMod(offset, 1000) * 1000L};
        CLibrary.check(CLibrary.callInt("adjtime", timeval, new long[2]), "slew the clock");
    };

    /**
     * Starts a correction, which replaces the remainder of an earlier one. Does not block.
     *
     * @param offset the ms to add to the clock; 0 only ends the earlier correction
     */
    void start(long offset) throws IOException;
}
