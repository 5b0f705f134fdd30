package org.bowline.monitoring.support;

import java.util.List;

/**
 * What a support bundle will contain.
 *
 * @param hosts the names of those that will be asked
 * @param missing for each host that will not be asked, its name and the reason
 * @param parts the files of each host
 * @param privacy what is taken out and what stays, for people
 */
public record SupportPlan(List<String> hosts, List<String> missing, List<Part> parts, String privacy) {
    /**
     * One file.
     *
     * @param file its name in the folder of a host
     * @param content what it contains, for people
     */
    public record Part(String file, String content) {}
}
