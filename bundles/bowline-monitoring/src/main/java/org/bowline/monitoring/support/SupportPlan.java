package org.bowline.monitoring.support;

import java.util.List;

/**
 * The planned contents of a support bundle.
 *
 * @param hosts the names of the hosts that will be queried
 * @param missing the name of each host that will be skipped, with the reason
 * @param parts the files collected from each host
 * @param privacy a human-readable note on what is removed and what is included
 */
public record SupportPlan(List<String> hosts, List<String> missing, List<Part> parts, String privacy) {
    /**
     * A file in the support bundle.
     *
     * @param file the file name within the host's directory
     * @param content a human-readable description
     */
    public record Part(String file, String content) {}
}
