package org.bowline.content.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.ScriptedChannel;
import org.junit.jupiter.api.Test;

class ServingSlotsTest {
    private static final HostId OTHER = new HostId("b".repeat(HostId.LENGTH));

    private final AtomicLong now = new AtomicLong(-5); // nano time has an arbitrary origin
    private final ServingSlots slots = new ServingSlots(2, 3, now::get);
    private final ScriptedChannel first = channel();
    private final ScriptedChannel second = channel();
    private final ScriptedChannel third = channel();

    private static ScriptedChannel channel() {
        return new ScriptedChannel(InputStream.nullInputStream());
    }

    @Test
    void aChannelIsRefusedUntilASlotIsReleased() {
        slots.take(first);
        slots.take(second);
        assertThat(slots.take(third)).isFalse();

        slots.release(second);

        assertThat(slots.take(third)).isTrue();
        assertThat(first.isClosed()).isFalse();
    }

    @Test
    void theOldestChannelIsEvictedAfterAMinute() {
        slots.take(first);
        now.addAndGet(Duration.ofSeconds(50).toNanos());
        slots.take(second);
        now.addAndGet(Duration.ofSeconds(10).toNanos());

        assertThat(slots.take(third)).isTrue();

        assertThat(first.isClosed()).isTrue();
        assertThat(second.isClosed()).isFalse();
        slots.release(first); // the evicted channel's handler exits
        assertThat(slots.take(channel())).isFalse();
    }

    @Test
    void slotsAreLimitedPerHost() {
        ServingSlots many = new ServingSlots(10, 2, now::get);
        many.take(first);
        many.take(second);
        now.addAndGet(Duration.ofMinutes(2).toNanos());

        assertThat(many.take(third)).isFalse();
        assertThat(many.take(new ScriptedChannel(OTHER, InputStream.nullInputStream())))
                .isTrue();
        many.release(first);
        assertThat(many.take(third)).isTrue();
    }
}
