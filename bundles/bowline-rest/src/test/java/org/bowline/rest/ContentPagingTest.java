package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentPagingTest {

    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void theCatalogIsPagedAndSearchable() throws Exception {
        for (int i = 100; i < 250; i++) {
            api.content.list("maps/" + i, Integer.toString(i).getBytes());
        }
        Digest last = api.content.list("old/maps/1", new byte[50]).digest();
        api.content.behind.put(last, HostContentStatus.notStarted(50));

        var first = TestApi.json(api.get("viewer", "/content"));
        var sync = TestApi.json(api.get("viewer", "/sync?offset=150"));

        assertThat(first.path("items")).hasSize(100);
        assertThat(first.path("total").asInt()).isEqualTo(151);
        assertThat(first.path("bytes").asInt()).isEqualTo(500);
        assertThat(sync.findValuesAsString("digest")).containsExactly(last.value());
        assertThat(names("search=MAPS/24&offset=3&limit=2")).containsExactly("maps/243", "maps/244");
        assertThat(names("folder=maps&offset=149")).containsExactly("maps/249");
        assertThat(names("search=" + last)).containsExactly("old/maps/1");
        assertThat(names("missingOn=" + sync.at("/items/0/host").asString())).containsExactly("old/maps/1");
        assertThat(names("offset=151")).isEmpty();
        assertThat(TestApi.problem(api.get("viewer", "/content?limit=1001"))).isEqualTo("request-invalid");
    }

    private List<String> names(String query) throws Exception {
        return TestApi.json(api.get("viewer", "/content?" + query)).findValuesAsString("name");
    }
}
