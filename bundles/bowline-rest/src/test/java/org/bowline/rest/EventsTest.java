package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.pairing.LeaderView;
import org.bowline.rest.auth.TestRestSettings;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

class EventsTest {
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
    void startsWithASnapshotOfAllTopics() throws Exception {
        api.content.list("bundle", new byte[3]);

        ReceivedEvents page = new ReceivedEvents(api, "operator");

        JsonNode snapshot = page.newest("snapshot");
        assertThat(snapshot.propertyNames())
                .containsExactlyInAnyOrder(
                        "hosts", "leader", "link", "content", "sync", "aside", "updates", "cluster", "config");
        assertThat(snapshot.path("hosts").path("ready").asBoolean()).isTrue();
        assertThat(snapshot.path("content").path("items")).hasSize(1);
        assertThat(page.lines.get(0)).startsWith("id: ");
        assertThat(page.lines.get(1)).isEqualTo("event: snapshot");
    }

    @Test
    void sendsOnlyTopicsThatChanged() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "operator");

        api.pairing.leading = true;
        await().until(() -> !api.pairing.watchers.isEmpty());
        api.pairing.changed();

        await().until(() -> page.events("leader") == 1);
        assertThat(page.newest("leader").path("token").path("text").asString()).isEqualTo(FakePairing.TOKEN);
        assertThat(page.events("hosts")).isZero();
        assertThat(page.events("content")).isZero();
    }

    @Test
    void aNewLastContactIsSentOnlyWithOtherChangesOrAfterADelay() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "operator");
        await().until(() -> !api.pairing.watchers.isEmpty());

        api.pairing.setLastContact(Instant.EPOCH.plusSeconds(1));
        api.pairing.leading = true;
        api.pairing.changed();
        await().until(() -> page.events("leader") == 1);
        assertThat(page.events("hosts")).isZero();

        api.nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        api.pairing.changed();
        await().until(() -> page.events("hosts") == 1);
        assertThat(page.newest("hosts").path("items").get(0).path("lastContact").asString())
                .isEqualTo("1970-01-01T00:00:01Z");

        api.pairing.rows.add(FakePairing.row(FakePairing.OTHER, false));
        api.pairing.changed();
        await().until(() -> page.events("hosts") == 2);
    }

    @Test
    void aBurstOfFourChangesIsSentImmediatelyAndTheFifthWaits() throws Exception {
        api.close();
        api = new TestApi(data, TestRestSettings.provisioned(TestApi.ROLES), Duration.ofHours(1));
        ReceivedEvents page = new ReceivedEvents(api, "operator");
        await().until(() -> !api.pairing.watchers.isEmpty());

        for (int change = 1; change <= 4; change++) {
            lead(change % 2 == 1);
            int events = change;
            await().until(() -> page.events("leader") == events);
        }
        api.pairing.rows.add(FakePairing.row(FakePairing.OTHER, false));
        lead(true);
        await().until(() -> page.events("hosts") == 1); // sent in the same pass as the leader topic

        assertThat(page.events("leader")).isEqualTo(4);
        assertThat(page.newest("leader").path("leading").asBoolean()).isFalse();
    }

    @Test
    void aConstantlyChangingTopicIsSentTwiceASecond() throws Exception {
        api.close();
        api = new TestApi(data, TestRestSettings.provisioned(TestApi.ROLES), EventHub.PACE);
        ReceivedEvents page = new ReceivedEvents(api, "operator");
        await().until(() -> !api.pairing.watchers.isEmpty());
        long began = System.nanoTime();

        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            lead(!api.pairing.leading);
            return page.events("leader") >= 4 + 4; // the first four are not delayed
        });

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    }

    private void lead(boolean leading) {
        api.pairing.leading = leading;
        api.pairing.changed();
    }

    @Test
    void aDelayedEventIsSentWithoutAFurtherChange() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "operator");
        await().until(() -> !api.pairing.watchers.isEmpty());
        for (int change = 1; change <= 4; change++) {
            lead(change % 2 == 1);
            int events = change;
            await().until(() -> page.events("leader") == events);
        }

        lead(true);

        await().until(() -> page.events("leader") == 5);
        assertThat(page.newest("leader").path("leading").asBoolean()).isTrue();
    }

    @Test
    void retriesAFailedSubscription() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.pairing.watchers.isEmpty());
        FakeContent next = new FakeContent();
        next.watchFailures = 2;

        api.remove(api.service(ContentRoutes.class));
        api.add(new ContentRoutes(next, next));
        await().until(() -> next.watchers.size() == 1);
        next.list("bundle", new byte[3]);

        await().until(() -> page.events("content") == 1);
    }

    @Test
    void aTopicReachesOnlyItsRoleAndABrokenSourceDoesNotAffectOthers() throws Exception {
        record Source(Supplier<Object> value) implements EventSource {
            @Override
            public List<EventTopic> topics() {
                return List.of(EventTopic.of("secret", Role.ADMIN, value.get()));
            }

            @Override
            public Subscription watch(Runnable changed) {
                return () -> {};
            }
        }
        ReceivedEvents viewer = new ReceivedEvents(api, "viewer");
        ReceivedEvents admin = new ReceivedEvents(api, "admin");

        api.add(new Source(() -> Optional.empty().orElseThrow()));
        api.add(new Source(() -> "s3cret"));

        assertThat(admin.newest("secret").asString()).isEqualTo("s3cret");
        assertThat(new ReceivedEvents(api, "viewer").newest("snapshot").has("secret"))
                .isFalse();
        api.content.list("later", new byte[3]);
        viewer.newest("content");
        assertThat(viewer.events("secret")).isZero();
    }

    @Test
    void publishesNewContent() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.content.watchers.isEmpty());

        api.content.list("bundle", new byte[3]);

        await().until(() -> page.events("sync") == 1);
        assertThat(page.newest("content").path("items").get(0).path("addedBy").asString())
                .isEqualTo("ann");
    }

    @Test
    void sendsTheFullOrBriefSyncStatusAsRequested() throws Exception {
        ReceivedEvents whole = new ReceivedEvents(api, "viewer");
        ReceivedEvents brief = new ReceivedEvents(api.as("viewer", "/events?brief=true"));
        await().until(() -> !api.content.watchers.isEmpty());

        api.content.list("bundle", new byte[3]);

        assertThat(whole.newest("sync").path("items")).hasSize(1);
        assertThat(brief.newest("sync").path("items")).isEmpty();
        assertThat(brief.newest("sync").path("digests")).hasSize(1);
    }

    @Test
    void publishesTheProgressOfARollout() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.updates.watchers.isEmpty());

        api.updates.start(FakeUpdates.RELEASE, 0, new Actor("ann", "rest"));

        await().untilAsserted(() -> assertThat(page.newest("updates").at("/rollout/lanes/0/state"))
                .isEqualTo(StringNode.valueOf("staging")));
    }

    @Test
    void hidesTheTokenFromAViewer() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.pairing.watchers.isEmpty());

        api.pairing.leading = true;
        api.pairing.changed();

        await().until(() -> page.events("leader") == 1);
        assertThat(page.newest("leader").path("leading").asBoolean()).isTrue();
        assertThat(String.join("\n", page.lines)).doesNotContain(FakePairing.TOKEN);
    }

    @Test
    void aStreamSurvivesAModuleUpdate() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.content.watchers.isEmpty());
        FakeContent next = new FakeContent();
        next.list("newer", new byte[5]);

        api.remove(api.service(ContentRoutes.class));
        await().until(() -> api.content.watchers.isEmpty());
        api.add(new ContentRoutes(next, next));

        await().until(() -> page.events("content") == 1);
        assertThat(page.newest("content").path("items").get(0).path("name").asString())
                .isEqualTo("newer");
        assertThat(page.ended).isFalse();
    }

    @Test
    void aClientThatConnectsDuringAModuleUpdateReceivesItsTopicsAfterwards() throws Exception {
        ReceivedEvents early = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.content.watchers.isEmpty());
        api.remove(api.service(ContentRoutes.class));
        await().until(() -> api.content.watchers.isEmpty());

        ReceivedEvents late = new ReceivedEvents(api, "viewer");
        assertThat(late.newest("snapshot").has("content")).isFalse();
        api.add(api.service(ContentRoutes.class));

        await().until(() -> late.events("content") == 1);
        assertThat(early.ended).isFalse();
    }

    @Test
    void aReconnectingClientReceivesOnlyMissedChanges() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "operator");
        await().until(() -> !api.pairing.watchers.isEmpty());
        String lastEventId = page.lastEventId();
        api.pairing.leading = true;
        api.pairing.changed();
        await().until(() -> page.events("leader") == 1);
        api.content.list("bundle", new byte[3]);
        await().until(() -> page.events("sync") == 1 && page.events("content") == 1);

        ReceivedEvents reconnected = new ReceivedEvents(api, "operator", lastEventId);

        assertThat(reconnected.subjects()).startsWith("leader").endsWith("ping");
        assertThat(reconnected.subjects()).containsExactlyInAnyOrder("leader", "content", "sync", "ping");
        assertThat(reconnected.newest("leader").path("leading").asBoolean()).isTrue();
        assertThat(new ReceivedEvents(api, "operator", reconnected.lastEventId()).subjects())
                .containsExactly("ping");
    }

    @Test
    void aReconnectingClientReceivesChangesMadeWhileNoClientWasConnected() throws Exception {
        var created = api.send("admin", "POST", "/tokens", "{\"name\":\"x\",\"role\":\"viewer\"}");
        String text = TestApi.json(created).path("token").asString();
        ReceivedEvents page = new ReceivedEvents(api.to("/events").header("Authorization", "Bearer " + text));
        await().until(() -> !api.pairing.watchers.isEmpty());
        String lastEventId = page.lastEventId();
        api.send(
                "admin", "DELETE", "/tokens/" + TestApi.json(created).path("id").asString(), "");
        await().until(() -> api.pairing.watchers.isEmpty());
        api.pairing.leading = true;

        ReceivedEvents reconnected = new ReceivedEvents(api, "viewer", lastEventId);

        assertThat(reconnected.subjects()).containsExactly("leader", "ping");
    }

    @Test
    void anEventIdFromAnotherHubOrRoleYieldsASnapshot() throws Exception {
        String lastEventId = new ReceivedEvents(api, "viewer").lastEventId();

        assertThat(new ReceivedEvents(api, "operator", lastEventId).subjects()).containsExactly("snapshot");
        assertThat(new ReceivedEvents(api, "viewer", "0" + lastEventId).subjects())
                .containsExactly("snapshot");
        assertThat(new ReceivedEvents(api, "viewer", "7").subjects()).containsExactly("snapshot");
        assertThat(new ReceivedEvents(api, "viewer", lastEventId).subjects()).containsExactly("ping");
    }

    @Test
    void publishesAChallengeToTheLeader() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.pairing.watchers.isEmpty());

        api.pairing.challenge = Optional.of(new LeaderView.Challenge(FakePairing.OTHER, "other", "192.0.2.8", 2, 1, 3));
        api.pairing.changed();

        await().until(() -> page.events("leader") == 1);
        assertThat(page.newest("leader").path("challenge").path("name").asString())
                .isEqualTo("other");
    }

    @Test
    void theTimeSinceTheLeaderWasLostDoesNotCauseAnEvent() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.pairing.watchers.isEmpty());
        api.pairing.leaderLost = Optional.of(30L);
        api.pairing.changed();
        await().until(() -> page.events("link") == 1);

        api.pairing.leaderLost = Optional.of(31L);
        api.pairing.leading = true;
        api.pairing.changed();
        await().until(() -> page.events("leader") == 1);

        assertThat(page.events("link")).isEqualTo(1);
        assertThat(page.newest("link").path("leaderLostSeconds").asInt()).isEqualTo(30);
    }

    @Test
    void publishesSetAsideChangesWithoutTheirValues() throws Exception {
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.group.watchers.isEmpty());

        api.group.set(SetAsideTest.aside("first"));

        await().until(() -> page.events("aside") == 1);
        assertThat(page.newest("aside").at("/items/0/count").asInt()).isEqualTo(3);
        assertThat(String.join("\n", page.lines)).doesNotContain("hidden-from-viewers");
    }

    @Test
    void aStreamEndsWhenItsTokenIsRevoked() throws Exception {
        var created = api.send("admin", "POST", "/tokens", "{\"name\":\"x\",\"role\":\"viewer\"}");
        AtomicBoolean ended = new AtomicBoolean();
        var request = api.to("/events")
                .header(
                        "Authorization",
                        "Bearer " + TestApi.json(created).path("token").asString());
        HttpClient.newHttpClient()
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenAccept(response -> ended.set(true));
        await().until(() -> !api.pairing.watchers.isEmpty());

        api.send(
                "admin", "DELETE", "/tokens/" + TestApi.json(created).path("id").asString(), "");

        await().untilTrue(ended);
    }

    @Test
    void watchesNoSourcesWhileNoClientIsConnected() throws Exception {
        assertThat(api.pairing.watchers).isEmpty();
        ReceivedEvents page = new ReceivedEvents(api, "viewer");
        await().until(() -> !api.pairing.watchers.isEmpty());

        api.hub.stop();

        await().untilTrue(page.ended);
        await().until(() -> api.pairing.watchers.isEmpty());
    }
}
