package org.bowline.applications.helm;

import java.util.stream.Stream;
import org.bowline.applications.values.Values;

/**
 * One revision of a Helm release, without its status.
 *
 * @param chart the chart's name
 * @param description Helm's description, such as "Rollback to 2"
 * @param values the values that the user set
 * @param rendered the objects, including hooks other than tests
 */
public record Revision(
        int number,
        String chart,
        String version,
        String appVersion,
        String description,
        Values values,
        Rendered rendered) {

    /** Stands for the revision of an application that is not installed. */
    public static final Revision NONE = new Revision(0, "", "", "", "", Values.NONE, Rendered.NONE);

    /** Roughly estimates the heap that this revision occupies, from the length of its text. */
    public long heapBytes() {
        long text = Stream.of(chart, version, appVersion, description, rendered.toString())
                        .mapToLong(String::length)
                        .sum()
                + rendered.chartSecrets().stream()
                        .mapToLong(ChartSecret::length)
                        .sum();
        return 1024 + 3 * text + 16L * values.unmasked().toString().length(); // a tree is much larger than its JSON
    }

    /** Returns the credentials in the values and in the rendered Secrets. */
    public Stream<String> secrets() {
        return secrets(values, rendered);
    }

    /** Like {@link #secrets()}, for a revision that does not exist yet. */
    public static Stream<String> secrets(Values values, Rendered rendered) {
        return Stream.concat(values.secrets().values().stream(), rendered.secrets().stream());
    }
}
