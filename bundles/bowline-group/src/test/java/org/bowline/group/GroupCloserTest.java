package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCloserTest {
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @AfterEach
    void end() {
        mayEnd.complete(null);
    }

    private void begin(GroupCloser closer) {
        closer.begin(
                () -> {
                    mayEnd.join();
                    done.add("closed");
                },
                () -> done.add("after"));
    }

    @Test
    void awaitBlocksUntilTheGroupIsClosed() throws IOException {
        GroupCloser closer = new GroupCloser(Duration.ofSeconds(30));
        closer.await(); // returns immediately if nothing is closing
        begin(closer);
        assertThat(done).isEmpty();

        mayEnd.complete(null);
        closer.await();

        assertThat(done).containsExactly("closed", "after");
    }

    @Test
    void awaitTimesOutIfTheGroupDoesNotClose() throws IOException {
        GroupCloser closer = new GroupCloser(Duration.ofMillis(50));
        begin(closer);

        assertThatThrownBy(closer::await).isInstanceOf(IOException.class).hasMessageContaining("did not close");

        closer.close(); // also times out
        assertThat(done).isEmpty();
    }

    @Test
    void cleanupRunsEvenIfClosingFails() throws IOException {
        GroupCloser closer = new GroupCloser(Duration.ofSeconds(30));

        closer.begin(
                () -> {
                    throw new IOException("the disk is gone");
                },
                () -> done.add("after"));
        closer.await();

        assertThat(done).containsExactly("after");
    }
}
