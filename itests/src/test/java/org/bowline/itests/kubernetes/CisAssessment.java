package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.bowline.itests.Agent;

/** Runs the commands on the page with the CIS self-assessment. */
final class CisAssessment {
    private static final String PAGE = "bundles/bowline-driver-kubernetes/docs/cis-benchmark.md";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d[^|]*) \\|[^|]*\\| ([^|]*) \\| (.*) \\|$");

    private record Row(String controls, String result, String command) {}

    private CisAssessment() {}

    /** Asserts that the page is true for a control-plane node. */
    static void verify(KubernetesSite site, Agent node) throws IOException {
        String page = Files.readString(Inputs.checkout(PAGE));
        List<Row> automated = rows(page.substring(0, page.indexOf("## Manual controls")));
        assertThat(page)
                .contains("Of the %d automated controls, %d are met, %d do not apply, and %d are exceptions"
                        .formatted(
                                count(automated, ""),
                                count(automated, "Met"),
                                count(automated, "Not applicable"),
                                count(automated, "[Exception]")));

        StringBuilder script = new StringBuilder("BOWLINE_BASE=" + node.base() + page.split("```(sh)?")[1]);
        for (Row row : rows(page)) {
            script.append("{ %s; } >/dev/null || echo '%s'\n".formatted(row.command(), row.controls()));
        }
        script.append(
                "has etcd name nonsense >/dev/null || lacks nonsense name || private /etc || echo 'checks can fail'");
        assertThat(site.on(node, script.toString()).lines()).containsExactly("checks can fail");
    }

    private static List<Row> rows(String text) {
        return ROW.matcher(text)
                .results()
                .map(row -> new Row(row.group(1), row.group(2), row.group(3).replace("`", "")))
                .toList();
    }

    private static int count(List<Row> rows, String result) {
        return rows.stream()
                .filter(row -> row.result().startsWith(result))
                .mapToInt(row -> row.controls().split(",").length)
                .sum();
    }
}
