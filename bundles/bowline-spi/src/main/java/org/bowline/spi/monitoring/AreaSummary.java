package org.bowline.spi.monitoring;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * The state of one area of the site: a tile on the Overview, and a row of {@code bowline status}.
 *
 * @param figure the main fact in one to three words, such as {@code 3 applications}
 * @param label the state in one to three words, such as {@code 1 down}
 * @param detail what the state refers to, as a short sentence without a full stop; may be empty
 * @since 2.1
 */
public record AreaSummary(Area area, State state, String figure, String label, String detail) {
    private static final int MAX_NAMES = 3;

    /** Rejects missing values, because a summary can come from another host. */
    public AreaSummary {
        Objects.requireNonNull(area, "area");
        Objects.requireNonNull(state, "state");
        figure = UntrustedText.wellFormed(Objects.requireNonNull(figure, "figure"));
        label = UntrustedText.wellFormed(Objects.requireNonNull(label, "label"));
        detail = UntrustedText.wellFormed(Objects.requireNonNull(detail, "detail"));
    }

    /** Returns the summary of an area whose state cannot be determined. */
    public static AreaSummary unknown(Area area, String reason) {
        return new AreaSummary(area, State.UNKNOWN, "Unknown", "Unknown", reason);
    }

    /** Returns a number with its noun, such as {@code 2 hosts}. The plural must end in s. */
    public static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Lists the first three names, and counts the others. */
    public static String names(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)));
        return names.size() > MAX_NAMES ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
    }

    /** The areas, in the order in which they are shown. */
    public enum Area {
        /** The installed applications. */
        @JsonProperty("applications")
        APPLICATIONS,
        /** The linked hosts. */
        @JsonProperty("hosts")
        HOSTS,
        /** The cluster and its nodes. */
        @JsonProperty("cluster")
        CLUSTER,
        /** The copies of volumes on other hosts. */
        @JsonProperty("data-protection")
        DATA_PROTECTION,
        /** The backups of the whole site. */
        @JsonProperty("backups")
        BACKUPS
    }

    /** The states, from best to worst. */
    public enum State {
        /** The area has not been set up, which is not a problem. */
        @JsonProperty("none")
        NONE,
        /** Everything works. */
        @JsonProperty("ok")
        OK,
        /** A user has stopped something on purpose, which is not a problem. */
        @JsonProperty("stopped")
        STOPPED,

        /** A change is in progress, and nothing is wrong. */
        @JsonProperty("busy")
        BUSY,
        /** Something needs attention. */
        @JsonProperty("warning")
        WARNING,
        /** The state cannot be determined. */
        @JsonProperty("unknown")
        UNKNOWN,
        /** Something is unavailable. */
        @JsonProperty("down")
        DOWN;

        /** Whether a person should look at the area. */
        public boolean needsAttention() {
            return compareTo(WARNING) >= 0;
        }
    }
}
