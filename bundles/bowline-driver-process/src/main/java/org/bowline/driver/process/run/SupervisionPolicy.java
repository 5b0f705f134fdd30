package org.bowline.driver.process.run;

import java.time.Duration;

/**
 * How often a process is checked, and how soon it is started again.
 *
 * @param look pause between two looks at it
 * @param pause before it is started again; twice as long each further time
 * @param longestPause where that ends
 * @param steady having run for so long, it counts as one that did not fail before
 * @param log bytes of its log that are kept, and as many of what was written before
 */
public record SupervisionPolicy(Duration look, Duration pause, Duration longestPause, Duration steady, long log) {
    public static final SupervisionPolicy USUAL = new SupervisionPolicy(
            Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMinutes(1), 8 << 20);
}
