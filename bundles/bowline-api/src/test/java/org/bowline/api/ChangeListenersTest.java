package org.bowline.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChangeListenersTest {
    @Test
    void aListenerIsNotCalledAfterItsSubscriptionIsClosed() {
        ChangeListeners listeners = new ChangeListeners();
        AtomicInteger calls = new AtomicInteger();
        Subscription watch = listeners.watch(calls::incrementAndGet);
        listeners.notifyListeners();

        watch.close();
        watch.close();
        listeners.notifyListeners();

        assertThat(calls).hasValue(1);
    }
}
