package org.bowline.spi.metrics;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.bowline.api.UntrustedText;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The recorded usage of the site's hosts, applications and volumes. The service exists while the graphs module runs.
 *
 * <p>Thread-safe.
 */
@ProviderType
public interface UsageHistory {
    /**
     * Summarises a period that ends now. Works on any host, and blocks on the others for up to about 30 s.
     *
     * @param range {@code hour}, {@code day} or {@code month}
     * @throws org.bowline.api.RefusedException {@code REQUEST_INVALID} for another range
     */
    Report summarise(String range) throws IOException;

    /** @param missing a sentence without a final period for each part of the site that did not respond */
    record Report(List<Row> items, List<String> missing) {
        public Report {
            items = List.copyOf(items);
            missing = missing.stream().map(UntrustedText::wellFormed).toList();
        }
    }

    /**
     * One metric of one host, application or volume. A figure is null if it is unknown.
     *
     * @param kind {@code host}, {@code application} or {@code volume}
     * @param latest the average of the last interval, which is a minute, five minutes or two hours long
     * @param peak the highest average of any interval
     */
    record Row(
            String kind,
            String name,
            String metric,
            Unit unit,
            @Nullable Double latest,
            @Nullable Double average,
            @Nullable Double peak) {
        public Row { // the value may come from another host
            kind = UntrustedText.wellFormed(kind);
            name = UntrustedText.wellFormed(name);
            metric = UntrustedText.wellFormed(metric);
            Objects.requireNonNull(unit);
        }
    }

    /** The unit of a metric. */
    enum Unit {
        @JsonProperty("percent")
        PERCENT,
        @JsonProperty("cores")
        CORES,
        @JsonProperty("bytes")
        BYTES,
        @JsonProperty("bytes-per-second")
        BYTES_PER_SECOND
    }
}
