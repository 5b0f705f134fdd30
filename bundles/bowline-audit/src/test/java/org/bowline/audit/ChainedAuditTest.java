package org.bowline.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.ModuleThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainedAuditTest {
    @TempDir
    Path data;

    private final ModuleThreads timer = new ModuleThreads("bowline-audit");
    private AuditHost host;

    @BeforeEach
    void host() throws IOException {
        host = new AuditHost(new LoopbackNetwork(), new MemoryPresence.Board(), data);
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
        timer.awaitEnd();
    }

    private String head() {
        return host.presence.reports().get(host.id()).text("audit").orElse("");
    }

    @Test
    void theNewestHeadIsPublishedInPresence() throws IOException {
        assertThat(head()).isEmpty();
        timer.track(host.audit()::start); // start the timer, which publishes the head
        host.record(1);
        host.record(2);
        String hash = host.audit().localPage(1, Optional.empty()).lines().get(0).hash();

        await().until(() -> head().equals("{\"number\":2,\"hash\":\"" + hash + "\"}"));
    }

    @Test
    void aFloodOfRefusalsProducesTwoLines() throws IOException {
        AuditEvent refused = AuditEvent.refused(new Actor("anna", "rest"), "session.open", "", "wrong-password", "No.");
        for (int i = 0; i < 10_000; i++) {
            host.audit().record(refused);
        }
        host.stop();
        host.start();

        assertThat(host.audit().localPage(10, Optional.empty()).lines())
                .extracting(line -> line.event().detail())
                .containsExactly("9999 more times within 10 s", "No.");
    }

    @Test
    void theHealthCheckFailsUntilTheGapIsLogged() throws IOException {
        host.record(1);
        assertThat(host.audit().problem()).isEmpty();
        Path audit = data.resolve("audit");
        Path moved = data.resolve("away");
        Files.move(audit, moved);
        Files.writeString(audit, "in the way");

        host.record(2);
        assertThat(host.audit().problem())
                .hasValueSatisfying(problem -> assertThat(problem.detail()).contains("since 2026"));

        Files.delete(audit);
        Files.move(moved, audit);
        host.audit().tick();
        assertThat(host.audit().problem()).isEmpty();
        assertThat(host.audit()
                        .localPage(1, Optional.empty())
                        .lines()
                        .get(0)
                        .event()
                        .action())
                .isIn("audit.gap", "audit.repaired");
        assertThat(host.audit().verify(host.id()).faults()).isEmpty();
    }

    @Test
    void theModuleStartsEvenIfTheLogCannotBeOpened() throws IOException {
        host.stop();
        Path audit = data.resolve("audit");
        Files.move(audit, data.resolve("away"));
        Files.writeString(audit, "in the way");

        host.start();
        host.record(1);

        assertThat(host.audit().mergedPage(5, Optional.empty()).missing().get(host.id()))
                .contains("cannot be read");
        assertThat(host.audit().problem()).isPresent();
    }
}
