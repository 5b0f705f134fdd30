package org.bowline.cluster;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Five linked hosts, with {@code a} as the leader. */
abstract class FiveHosts {
    @TempDir
    Path base;

    Fleet fleet;
    TestAgent a;
    TestAgent b;
    TestAgent c;
    TestAgent d;
    TestAgent e;

    @BeforeEach
    void link() throws IOException {
        fleet = new Fleet(base, "a", "b", "c", "d", "e");
        a = fleet.get("a");
        b = fleet.get("b");
        c = fleet.get("c");
        d = fleet.get("d");
        e = fleet.get("e");
    }

    @AfterEach
    void stop() throws IOException {
        fleet.close();
    }
}
