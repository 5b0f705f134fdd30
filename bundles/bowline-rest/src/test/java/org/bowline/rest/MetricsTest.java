package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsTest {
    private static final Path DOCS = Path.of("../../docs");

    @AutoClose
    private TestApi api;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        api = new TestApi(data);
    }

    private String scrape() throws Exception {
        HttpResponse<String> answer = api.get("viewer", "/metrics");
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer.body();
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(found -> found.group(1).replace("` | ", " "))
                .toList();
    }

    @Test
    void theDocumentListsEachMetricWithItsType() throws Exception {
        String document = Files.readString(DOCS.resolve("monitoring.md"));

        assertThat(find("^\\| `(\\w+` \\| (gauge|counter|summary)) ", document))
                .containsExactlyInAnyOrderElementsOf(find("^# TYPE (.*)", scrape()));
    }

    @Test
    void theExamplesUseOnlyMetricsThatExist() throws Exception {
        List<String> sampled = find("^([a-z_]+)", scrape());

        for (String example : List.of("prometheus-alerts.yaml", "grafana-dashboard.json")) {
            assertThat(find("\\b((bowline|jvm|process)_\\w+)", Files.readString(DOCS.resolve(example))))
                    .isNotEmpty()
                    .isSubsetOf(sampled);
        }
    }

    @Test
    void contentThatIsNotHereIsWantedButNotHeld() throws Exception {
        api.content.list("here", new byte[3]);
        api.content.stored.remove(api.content.list("missing", new byte[40]).digest());

        assertThat(scrape().lines())
                .contains(
                        "bowline_content_items 2",
                        "bowline_content_wanted_bytes 43",
                        "bowline_content_held_bytes 3",
                        "bowline_content_received_bytes_total 700",
                        "bowline_content_sent_bytes_total 90",
                        "bowline_hosts{state=\"unreachable\"} 0");
    }

    @Test
    void modulesThatAreAwayOrFailLeaveTheOthers() throws Exception {
        api.modules.updates = null;
        api.pairing.breaks = Optional.of(new IllegalStateException("it has stopped"));

        assertThat(scrape())
                .contains(
                        "bowline_module_up{module=\"update\"} 0",
                        "bowline_module_up{module=\"pairing\"} 0",
                        "bowline_module_up{module=\"content\"} 1",
                        "bowline_raft_is_leader 1")
                .doesNotContain("bowline_rollout_state", "bowline_hosts");
    }

    @Test
    void aNameCannotEndItsLabel() {
        MetricsText text = new MetricsText();

        text.sample("up", 1, "host", "a\"} 0\\\n");

        assertThat(text.bytes()).asString().isEqualTo("up{host=\"a\\\"} 0\\\\\\n\"} 1\n");
    }
}
