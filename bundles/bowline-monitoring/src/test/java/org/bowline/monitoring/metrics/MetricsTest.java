package org.bowline.monitoring.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentTraffic;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.testkit.MemoryContentStore;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final MetricsRoutes metrics = new MetricsRoutes(() -> Stream.of("content", "update"));

    private record Traffic(long received, long sent) implements ContentTraffic {}

    private static CatalogItem item(Digest digest, long size) {
        return new CatalogItem(
                digest,
                "file",
                1,
                size,
                Kind.FILE,
                digest,
                Actor.SYSTEM,
                new TestIdentity().id(),
                Instant.EPOCH,
                List.of(),
                List.of(),
                0,
                "");
    }

    @Test
    void unsyncedContentCountsAsWantedButNotHeld() throws IOException {
        MemoryContentStore store = new MemoryContentStore();
        List<CatalogItem> items =
                List.of(item(store.put(new byte[3]), 3), item(new Digest(Digest.PREFIX + "1".repeat(64)), 40));
        Catalog catalog = (Catalog) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Catalog.class}, (self, method, arguments) -> items);
        metrics.sources.put(new CoreMetrics.ContentMetrics(catalog, store, new Traffic(700, 90)), "content");

        assertThat(metrics.scrape().lines())
                .contains(
                        "bowline_content_items 2",
                        "bowline_content_wanted_bytes 43",
                        "bowline_content_held_bytes 3",
                        "bowline_content_received_bytes_total 700",
                        "bowline_content_sent_bytes_total 90");
    }

    @Test
    void aSourceThatIsUnsatisfiedOrFailsIsReportedAsDownAndLeavesTheOthers() throws IOException {
        metrics.sources.put(out -> out.gauge("kept", "Kept.", 1), "content");
        metrics.sources.put(
                out -> {
                    out.gauge("dropped", "Dropped.", 1);
                    out.gauge("not a name", "Invalid.", 1);
                },
                "plugin");

        assertThat(metrics.scrape())
                .contains(
                        "bowline_module_up{module=\"update\"} 0",
                        "bowline_module_up{module=\"plugin\"} 0",
                        "bowline_module_up{module=\"content\"} 1",
                        "kept 1")
                .doesNotContain("dropped");
    }

    @Test
    void samplesAreGroupedByMetricAndAValueCannotEndItsLabel() {
        MetricsText text = new MetricsText();

        text.gauge("up", "Up.", 1, "host", "a\"} 0\\\n");
        text.counter("n_total", "N.", 2);
        text.gauge("up", "Up.", 0, "host", "b");

        assertThat(text.toString())
                .startsWith("# HELP up Up.\n# TYPE up gauge\nup{host=\"a\\\"} 0\\\\\\n\"} 1\nup{host=\"b\"} 0\n#");
    }
}
