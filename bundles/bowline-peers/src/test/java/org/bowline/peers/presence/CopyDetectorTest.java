package org.bowline.peers.presence;

import static org.assertj.core.api.Assertions.assertThat;

import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class CopyDetectorTest {
    private static final HostId HOST = new TestIdentity().id();

    private final CopyDetector copies = new CopyDetector();

    @Test
    void aRestartedHostIsNotACopy() {
        for (int start = 0; start < 100; start++) {
            met("start " + start, "start " + start);

            assertThat(copies.has(HOST, "start " + start)).isFalse();
        }
    }

    @Test
    void aDelayedMessageDoesNotIndicateACopy() {
        met("before", "after", "before", "after", "after", "next");

        assertThat(copies.has(HOST, "before")).isFalse();
        assertThat(copies.has(HOST, "after")).isFalse();
        assertThat(copies.has(HOST, "next")).isFalse();
    }

    @Test
    void theSecondOfTwoAlternatingInstancesIsTheCopy() {
        met("before", "first", "second", "first", "second", "first", "second");

        assertThat(copies.has(HOST, "first")).isFalse();
        assertThat(copies.has(HOST, "second")).isTrue();
    }

    @Test
    void theOriginalMayRestartAndARestartedCopyIsDetectedAgain() {
        met("first", "second", "first", "second", "first", "second", "first", "third");
        assertThat(copies.has(HOST, "third")).isFalse();
        assertThat(copies.has(HOST, "second")).isTrue();

        met("copy", "third", "copy", "third", "copy");

        assertThat(copies.has(HOST, "third")).isFalse();
        assertThat(copies.has(HOST, "copy")).isTrue();
    }

    @Test
    void twoOfThreeInstancesAreCopies() {
        met("a", "b", "c", "a", "b", "c", "a", "b", "c", "a", "c", "a", "c", "a");

        assertThat(copies.has(HOST, "a")).isFalse();
        assertThat(copies.has(HOST, "b")).isTrue();
        assertThat(copies.has(HOST, "c")).isTrue();
    }

    private void met(String... boots) {
        for (String boot : boots) {
            copies.recordInstance(HOST, boot);
        }
    }
}
