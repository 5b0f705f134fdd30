package org.bowline.pairing;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two standalone hosts on one network. */
abstract class TwoHosts {
    @TempDir
    Path data;

    Lan lan;
    TestAgent a;
    TestAgent b;

    @BeforeEach
    void startHosts() throws IOException {
        lan = new Lan(data);
        a = lan.host("a");
        b = lan.host("b");
    }

    @AfterEach
    void stopHosts() throws IOException {
        lan.close();
    }

    /** Returns the refusal that the action throws. */
    static RefusalType refusal(ThrowingCallable action) {
        return catchThrowableOfType(RefusedException.class, action).refusal();
    }
}
