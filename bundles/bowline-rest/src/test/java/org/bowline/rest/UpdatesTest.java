package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Actor;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView;
import org.bowline.rest.WatchedSource.Topic;
import org.bowline.testkit.AwaitDefaults;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpdatesTest {
    private static final Actor ANN = new Actor("ann", "shell");
    private static final String REQUEST = "{\"release\":\"" + FakeUpdates.RELEASE + "\"}";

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
    void showsReleasesAndTheVersionsOnEachHost() throws Exception {
        var view = TestApi.json(api.get("viewer", "/updates"));

        assertThat(view.at("/releases/0/signedBy").asString()).isEqualTo("acme");
        assertThat(view.at("/releases/0/refused").isNull()).isTrue();
        assertThat(view.at("/releases/0/parts/0/grade").asString()).isEqualTo("hot");
        assertThat(view.at("/releases/1/refused/code").asString()).isEqualTo("release-unsigned");
        assertThat(view.path("rollout").isNull()).isTrue();
        assertThat(view.at("/hosts/1/upToDate").asBoolean(true)).isFalse();
        assertThat(view.at("/hosts/1/beyond/bowline-content").asString()).isEqualTo("0.1.1");
    }

    @Test
    void showsOneReleaseByItsDigest() throws Exception {
        var release = TestApi.json(api.get("viewer", "/updates/" + FakeUpdates.RELEASE));

        assertThat(release.path("version").asString()).isEqualTo("0.1.1");
        String other = "/updates/sha256:" + "0c".repeat(32);
        assertThat(TestApi.problem(api.get("viewer", other))).isEqualTo("content-unknown");
        assertThat(TestApi.problem(api.get("viewer", "/updates/sha256:0c"))).isEqualTo("content-digest-invalid");
    }

    @Test
    void startingARolloutReturnsTheLocationOfTheOperation() throws Exception {
        var started = api.send("deployer", "POST", "/updates", REQUEST);

        assertThat(started.statusCode()).isEqualTo(202);
        assertThat(TestApi.json(started).path("id").asString()).isEqualTo("r1");
        assertThat(started.headers().firstValue("Location")).hasValue("/api/v1/operations/r1");
        assertThat(api.updates.acts).containsExactly("start by deployer-token through rest");
        var rollout = api.get("viewer", "/updates/r1");
        assertThat(TestApi.json(rollout).at("/lanes/0/state").asString()).isEqualTo("staging");
        assertThat(api.get("viewer", "/updates/rollout").body()).isEqualTo(rollout.body());
        assertThat(TestApi.json(api.get("viewer", "/updates"))
                        .at("/history/0/title")
                        .asString())
                .isEqualTo("bowline 0.1.1");
    }

    @Test
    void aRequestCanSetHowManyHostsMayFail() throws Exception {
        String request = REQUEST.replace("}", ",\"maxFailures\":%d}");

        assertThat(refused("POST", "/updates", request.formatted(-1))).isEqualTo("request-invalid");
        var started = api.send("deployer", "POST", "/updates", request.formatted(3));

        assertThat(started.statusCode()).isEqualTo(202);
        assertThat(api.updates.acts).containsExactly("start by deployer-token through rest, may fail on 3");
    }

    @Test
    void plansARolloutWithoutStartingIt() throws Exception {
        var plan = api.send("deployer", "POST", "/updates?dryRun=true", REQUEST);

        assertThat(plan.statusCode()).isEqualTo(200);
        assertThat(TestApi.json(plan).at("/changes/0/subject").asString()).isEqualTo("Canary");
        assertThat(TestApi.json(plan).at("/changes/1/note").asString()).isEqualTo("The leader updates last");
        assertThat(api.updates.acts).isEmpty();
    }

    @Test
    void startsARolloutOnlyIfTheFingerprintMatches() throws Exception {
        var plan = api.send("deployer", "POST", "/updates?dryRun=true", REQUEST);
        String fingerprint = TestApi.json(plan).path("fingerprint").asString();

        assertThat(TestApi.problem(api.send("deployer", "POST", "/updates?plan=other", REQUEST)))
                .contains("plan-changed");
        assertThat(api.send("deployer", "POST", "/updates?plan=", REQUEST).statusCode())
                .isEqualTo(412);
        assertThat(api.updates.acts).isEmpty();
        assertThat(api.send("deployer", "POST", "/updates?plan=" + fingerprint, REQUEST)
                        .statusCode())
                .isEqualTo(202);
    }

    @Test
    void refusesAMissingInvalidOrUnsignedRelease() throws Exception {
        String unsigned = "{\"release\":\"" + FakeUpdates.UNSIGNED + "\"}";

        assertThat(refused("POST", "/updates", "{}")).isEqualTo("request-invalid");
        assertThat(refused("POST", "/updates", "{\"release\":\"bowline\"}")).isEqualTo("content-digest-invalid");
        assertThat(refused("POST", "/updates", unsigned)).isEqualTo("release-unsigned");
        assertThat(api.updates.acts).isEmpty();
    }

    private String refused(String method, String path, String body) throws Exception {
        return TestApi.problem(api.send("admin", method, path, body));
    }

    @Test
    void pausesResumesAndRollsBackARollout() throws Exception {
        api.updates.start(FakeUpdates.RELEASE, 0, ANN);
        api.updates.acts.clear();

        var paused = api.send("deployer", "POST", "/updates/r1/pause", "");
        var resumed = api.send("deployer", "POST", "/updates/rollout/resume", "");
        var back = api.send("deployer", "POST", "/updates/r1/rollback", "");

        assertThat(paused.statusCode()).isEqualTo(204);
        assertThat(resumed.statusCode()).isEqualTo(204);
        assertThat(back.statusCode()).isEqualTo(202);
        assertThat(back.headers().firstValue("Location")).hasValue("/api/v1/operations/r2");
        assertThat(api.updates.acts)
                .containsExactly("pause by deployer-token", "resume by deployer-token", "roll back by deployer-token");
    }

    @Test
    void refusesActionsOnAnyOtherRolloutId() throws Exception {
        assertThat(refused("POST", "/updates/rollout/pause", "")).isEqualTo("no-rollout");
        assertThat(TestApi.problem(api.get("viewer", "/updates/rollout"))).isEqualTo("not-found");
        api.updates.start(FakeUpdates.RELEASE, 0, ANN);
        api.updates.acts.clear();

        assertThat(refused("POST", "/updates/r0/rollback", "")).isEqualTo("no-rollout");
        assertThat(refused("POST", "/updates/r0/pause", "")).isEqualTo("no-rollout");
        assertThat(TestApi.problem(api.get("viewer", "/updates/r0"))).isEqualTo("not-found");
        assertThat(api.updates.acts).isEmpty();
    }

    @Test
    void aRollbackPlanExplainsWhyItIsRefused() throws Exception {
        api.updates.start(FakeUpdates.RELEASE, 0, ANN);
        api.updates.acts.clear();

        var plan = api.send("deployer", "POST", "/updates/r1/rollback?dryRun=true", "");

        assertThat(TestApi.json(plan).at("/refused/code").asString()).isEqualTo("no-way-back");
        assertThat(api.updates.acts).isEmpty();
    }

    @Test
    void waitsUntilARolloutStops() throws Exception {
        api.updates.start(FakeUpdates.RELEASE, 0, ANN);
        CompletableFuture<HttpResponse<String>> response =
                CompletableFuture.supplyAsync(() -> show("/updates/r1?wait=30s"));
        await().until(() -> !api.updates.watchers.isEmpty());

        api.updates.stands(
                RolloutView.State.STOPPED,
                HostRollout.State.RETURNED,
                Optional.of("org.bowline.content threw in activate"),
                Instant.EPOCH);

        var ended = TestApi.json(response.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS));
        assertThat(ended.path("state").asString()).isEqualTo("stopped");
        assertThat(ended.at("/lanes/0/reason").asString()).contains("threw in activate");
        assertThat(api.updates.watchers).isEmpty();
    }

    private HttpResponse<String> show(String path) {
        try {
            return api.get("viewer", path);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void freezesWithAReasonAndUnfreezes() throws Exception {
        assertThat(refused("POST", "/updates/freeze", "{\"reason\":\" \"}")).isEqualTo("request-invalid");
        var frozen = api.send("admin", "POST", "/updates/freeze", "{\"reason\":\"Audit week\"}");
        assertThat(frozen.statusCode()).isEqualTo(204);
        assertThat(TestApi.json(api.get("viewer", "/updates"))
                        .at("/frozen/reason")
                        .asString())
                .isEqualTo("Audit week");

        var allowed = api.send("admin", "DELETE", "/updates/freeze", "");

        assertThat(allowed.statusCode()).isEqualTo(204);
        assertThat(api.updates.acts).containsExactly("freeze 'Audit week' by admin-token", "freeze '' by admin-token");
    }

    @Test
    void listsTheModulesOfAHostOrReportsItUnreachable() throws Exception {
        var here = api.get("viewer", "/hosts/" + FakePairing.SELF + "/bundles");
        var unreachable = api.get("viewer", "/hosts/" + FakePairing.OTHER + "/bundles");

        assertThat(TestApi.json(here).at("/bundles/1/components/0/reason").asString())
                .isEqualTo("IOException: disk full");
        assertThat(TestApi.problem(unreachable)).isEqualTo("peer-unreachable");
    }

    @Test
    void aNewHostStateCausesAnEventButANewTimestampDoesNot() throws Exception {
        api.updates.start(FakeUpdates.RELEASE, 0, ANN);
        Topic before = topic();

        stands(HostRollout.State.STAGING);
        Topic newTimestamp = topic();
        stands(HostRollout.State.INSTALLING);
        Topic newState = topic();

        assertThat(newTimestamp.fingerprint()).isEqualTo(before.fingerprint());
        assertThat(newTimestamp.fullFingerprint()).isNotEqualTo(before.fullFingerprint());
        assertThat(newState.fingerprint()).isNotEqualTo(before.fingerprint());
    }

    private void stands(HostRollout.State canary) {
        api.updates.stands(RolloutView.State.RUNNING, canary, Optional.empty(), Instant.EPOCH);
    }

    private Topic topic() {
        return WatchedSource.read(api.service(UpdatesRoutes.class)).get(0);
    }

    @Test
    void equalMapsHaveTheSameFingerprintInAnyOrder() {
        Map<String, String> ascending = new LinkedHashMap<>();
        Map<String, String> back = new LinkedHashMap<>();
        List.of("a", "b", "c").forEach(key -> ascending.put(key, "0.1.1"));
        List.of("c", "b", "a").forEach(key -> back.put(key, "0.1.1"));

        assertThat(Fingerprints.of(ascending, Set.of())).isEqualTo(Fingerprints.of(back, Set.of()));
    }

    @Test
    void hostsAreListedWhileTheUpdateModuleIsUnavailable() throws Exception {
        api.remove(api.service(UpdatesRoutes.class));

        var bundles = api.get("viewer", "/hosts/" + FakePairing.SELF + "/bundles");

        assertThat(TestApi.problem(bundles)).isEqualTo("starting");
        assertThat(bundles.headers().firstValue("Retry-After")).isPresent();
        assertThat(api.get("viewer", "/hosts").statusCode()).isEqualTo(200);
    }
}
