package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.api.group.GroupView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GroupStatusReporterTest {
    @TempDir
    Path data;

    @Test
    void everyHostReportsItsGroupAndRevision() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b")) {
            GroupHost a = hosts.get("a");
            GroupHost b = hosts.get("b");

            await().untilAsserted(() -> assertThat(reported(a)).isEqualTo(at(a.view())));
            await().untilAsserted(() -> assertThat(reported(b)).isEqualTo(at(a.view())));
        }
    }

    private static JsonNode reported(GroupHost host) throws IOException {
        String text = host.presence.reports().get(host.id()).text("group").orElse("");
        return new JsonMapper().readTree(text);
    }

    /** Builds the expected report in its wire format. */
    private static JsonNode at(GroupView view) throws IOException {
        return new JsonMapper()
                .readTree("{\"id\":\"%s\",\"generation\":%d,\"revision\":%d}"
                        .formatted(view.id(), view.generation(), view.revision()));
    }
}
