package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.rest.Accounts;
import org.bowline.api.settings.Settings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAsideTest {
    @TempDir
    Path data;

    TestApi api;

    @BeforeEach
    void start() throws Exception {
        api = new TestApi(data);
        api.group.set(aside("first"));
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    static SetAsideChanges aside(String id) {
        return new SetAsideChanges(
                id,
                "groupaaaaaaaaaab",
                1,
                "groupaaaaaaaaaac",
                Instant.EPOCH,
                List.of(
                        put("item/1", "{\"name\":\"hidden-from-viewers\"}"),
                        put("item/2", "not json"),
                        new SetAsideChanges.Item(
                                SetAsideChanges.Type.EXPELLED,
                                "members",
                                FakePairing.OTHER.value(),
                                null,
                                8,
                                null,
                                null,
                                null)));
    }

    private static SetAsideChanges.Item put(String key, String value) {
        return put("content", key, value);
    }

    private static SetAsideChanges.Item put(String slice, String key, String value) {
        return new SetAsideChanges.Item(
                SetAsideChanges.Type.PUT,
                slice,
                key,
                value.getBytes(StandardCharsets.UTF_8),
                7,
                new Actor("ann", "rest"),
                FakePairing.SELF,
                Instant.EPOCH);
    }

    @Test
    void showsValuesAsTheirModulesWroteThem() throws Exception {
        var items = TestApi.json(api.get("admin", "/group/aside")).at("/items/0/items");

        assertThat(items).hasSize(3);
        assertThat(items.at("/0/value/name").asString()).isEqualTo("hidden-from-viewers");
        assertThat(items.at("/0/actor/name").asString()).isEqualTo("ann");
        assertThat(items.at("/1/value").asString()).isEqualTo("not json");
        assertThat(items.at("/2/what").asString()).isEqualTo("expelled");
        assertThat(items.at("/2/value").isNull()).isTrue();
    }

    @Test
    void hidesSecretSettings() throws Exception {
        SetAsideChanges.Item secret = put(Settings.SECRETS, "id", "{\"text\":\"hunter2\"}");
        api.group.set(new SetAsideChanges("first", "g", 1, "h", Instant.EPOCH, List.of(secret)));

        assertThat(api.get("admin", "/group/aside").body())
                .contains(Settings.SECRETS)
                .doesNotContain("hunter2");
    }

    @Test
    void hidesPasswordHashes() throws Exception {
        SetAsideChanges.Item users = put(Accounts.SLICE, "all", "{\"users\":[{\"hash\":\"$argon2id\"}]}");
        api.group.set(new SetAsideChanges("first", "g", 1, "h", Instant.EPOCH, List.of(users)));

        assertThat(api.get("admin", "/group/aside").body())
                .contains(Accounts.SLICE)
                .doesNotContain("argon2id");
    }

    @Test
    void deletesSetAsideChangesAndRecordsTheActor() throws Exception {
        api.group.set(aside("second"));

        var done = api.send("admin", "DELETE", "/group/aside/first", "");

        assertThat(done.statusCode()).isEqualTo(204);
        assertThat(api.group.asides).extracting(SetAsideChanges::id).containsExactly("second");
        AuditEvent recorded = api.audit.events().get(0);
        assertThat(recorded.action()).isEqualTo("group.drop-aside");
        assertThat(recorded.actor().name()).isEqualTo("admin-token");
        assertThat(recorded.subject()).isEqualTo("first");
        assertThat(TestApi.problem(api.send("admin", "DELETE", "/group/aside/first", "")))
                .isEqualTo("not-found");
    }

    @Test
    void aDryRunShowsWhatWouldBeDeleted() throws Exception {
        var plan = api.send("admin", "DELETE", "/group/aside/first?dryRun=true", "");

        assertThat(TestApi.json(plan).at("/changes/0/subject").asString()).isEqualTo("edge-1");
        assertThat(TestApi.json(plan).at("/changes/0/what").asString()).contains("3 changes");
        assertThat(api.group.asides).hasSize(1);
        assertThat(api.audit.events()).isEmpty();
    }
}
