package org.bowline.cli.pack;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.applications.api.Deployments;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.Receipt;
import org.bowline.site.file.ReceiptFile;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteStatus;
import org.bowline.testkit.TestIdentity;

/** Builds the receipt of a site with one host. */
final class TestReceipt {
    private final TestIdentity host = new TestIdentity();
    private final String site;
    private String inventory = "";
    private String kubernetes = "";
    private String olderKubernetes = "";
    private ApplyAttempt applied;

    TestReceipt(String site) {
        this.site = site;
    }

    TestReceipt withInventory(String lines) {
        inventory = lines;
        return this;
    }

    TestReceipt withKubernetes(String version) {
        kubernetes = version;
        return this;
    }

    TestReceipt withOutdatedNode(String title) {
        olderKubernetes = title;
        return this;
    }

    TestReceipt withApplied(long version) {
        applied = new ApplyAttempt(
                "ferry",
                version,
                "other",
                List.of(),
                "site-1",
                "kim",
                Instant.EPOCH,
                ApplyAttempt.Result.COMPLETED,
                "");
        return this;
    }

    Path write(Path file) throws IOException {
        var backups = new AreaSummary(AreaSummary.Area.BACKUPS, AreaSummary.State.OK, "3 h ago", "Scheduled", "");
        Receipt receipt = new Receipt(
                site,
                Instant.parse("2027-01-04T10:00:00Z"),
                applied,
                applied,
                Map.of(),
                List.of(new Receipt.Host(host.id(), "edge-1", "", "0.1.0", "healthy", false, olderKubernetes)),
                kubernetes,
                Map.of(),
                List.of(new Deployments.Installed("shop", "shop", "shop", "1.0.0", "down")),
                SiteStatus.of(List.of(backups), List.of()));
        try (OutputStream out = Files.newOutputStream(file)) {
            ReceiptFile.write(receipt, text -> text.append(inventory), host, out);
        }
        return file;
    }
}
