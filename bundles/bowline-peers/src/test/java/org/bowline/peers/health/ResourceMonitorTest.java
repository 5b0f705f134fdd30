package org.bowline.peers.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.HostResources;
import org.bowline.base.json.Json;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceMonitorTest {
    private final HostId self = new TestIdentity().id();
    private final MemoryPresence presence = new MemoryPresence(new MemoryPresence.Board(), self, "boot");

    @TempDir
    Path proc;

    private ResourceMonitor monitor;

    @BeforeEach
    void measureOnce() throws IOException {
        monitor = new ResourceMonitor(presence, proc, proc);
        measure(25, 75, 1000);
    }

    @Test
    void publishesOnlyNoticeableChanges() throws IOException {
        HostResources first = published().orElseThrow();
        assertThat(first.cpuPercent()).isEqualTo(25);
        assertThat(first.memoryBytes()).isEqualTo(4000 * 1024);
        assertThat(first.diskFreeBytes()).isBetween(1L, first.diskBytes());

        measure(52, 148, 1010);
        assertThat(published()).contains(first);

        measure(142, 158, 1010);
        assertThat(published().orElseThrow().cpuPercent()).isEqualTo(90);

        measure(232, 168, 500);
        assertThat(published().orElseThrow().memoryAvailableBytes()).isEqualTo(500 * 1024);
    }

    @Test
    void theValuesAreUnknownWhileTheyCannotBeMeasured() throws IOException {
        Files.delete(proc.resolve("meminfo"));
        monitor.round();
        assertThat(published()).isEmpty();

        measure(50, 150, 1000);
        assertThat(published()).isPresent();
    }

    private void measure(int busy, int idle, int availableKib) throws IOException {
        Files.writeString(proc.resolve("stat"), "cpu  " + busy + " 0 0 " + idle + " 0 0 0 0 7 0\n");
        Files.writeString(proc.resolve("meminfo"), "MemTotal:  4000 kB\nMemAvailable:  " + availableKib + " kB\n");
        monitor.round();
    }

    private Optional<HostResources> published() {
        return presence.reports()
                .get(self)
                .text(HostResources.KEY)
                .flatMap(text -> Json.parse(text, HostResources.class));
    }
}
