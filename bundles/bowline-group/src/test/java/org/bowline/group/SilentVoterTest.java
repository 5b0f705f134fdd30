package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilentVoterTest {
    @Test
    void aVoterCatchesUpIfItsAppenderFailedBeforeAnotherVoterWasAdded(@TempDir Path data) throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b", "c", "d")) {
            GroupHost a = hosts.get("a");
            GroupHost b = hosts.get("b");
            GroupHost c = hosts.get("c");
            GroupHost d = hosts.get("d");
            a.letVote(a, b, c);
            GroupHost silent = c.leads() ? b : c;
            AtomicBoolean failed = new AtomicBoolean();
            hosts.network.beforeSending(protocol -> {
                if (Thread.currentThread().getName().contains("->" + silent.id().value()) && !failed.getAndSet(true)) {
                    hosts.network.isolate(silent.id());
                    throw new IllegalStateException("makes Ratis restart the appender");
                }
            });
            await().untilTrue(failed);

            a.requestVoters(a, b, c, d);
            await().until(() -> d.view().voter());
            hosts.network.heal();
            d.writeWithRetry("three");

            await().untilAsserted(() -> assertThat(silent.texts()).contains("three"));
        }
    }
}
