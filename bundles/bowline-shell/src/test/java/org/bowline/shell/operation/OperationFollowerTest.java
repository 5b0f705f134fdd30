package org.bowline.shell.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.RefusedException;
import org.bowline.api.operation.Operation.Status;
import org.bowline.spi.shell.ServiceLookup;
import org.bowline.testkit.FakeOperations;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;

class OperationFollowerTest {
    private final FakeOperations operations = new FakeOperations();
    private final AtomicLong time = new AtomicLong(); // nanoseconds

    @Test
    void stopsWaitingForAnOperationThatNoLongerExists() throws Exception {
        operations.setStatus("b", Status.IN_PROGRESS, "");
        OperationLookup lookup = new OperationLookup(new ServiceLookup(TestServices.context(List.of(operations))));
        OperationFollower follower = new OperationFollower(lookup, "b", time::get);
        assertThat(follower.isSettled()).isFalse();

        operations.forget("b");
        time.addAndGet(Duration.ofSeconds(40).toNanos());
        assertThat(follower.refresh().status()).isEqualTo(Status.IN_PROGRESS);
        assertThat(follower.isSettled()).isFalse();
        time.addAndGet(Duration.ofSeconds(40).toNanos());

        assertThat(follower.isSettled()).isTrue();
        assertThatThrownBy(follower::last)
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("operation b no longer exists");
    }
}
