package org.bowline.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bowline.api.Subscription;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.CatalogItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a leader and three followers, each with its own uplink. These tests only count bytes; speed is measured by the
 * benchmarks.
 */
class ChainSyncTest {
    private static final int MIB = 1 << 20;
    private static final long RATE = 32 * MIB;
    private static final int HEAD = 12; // frame header size in bytes

    @TempDir
    Path base;

    private Site site;
    private Site.Node leader;
    private Uplink leadersLink;
    private final List<Site.Node> followers = new ArrayList<>(); // in chain order
    private final List<Uplink> links = new ArrayList<>();

    @BeforeEach
    void setUp() throws IOException {
        site = new Site(base);
        for (String name : List.of("a", "b", "c", "d")) {
            followers.add(site.host(name));
        }
        followers.sort(Comparator.comparing(host -> host.identity.id()));
        Collections.rotate(followers, 2); // makes the chain wrap around the end of the ring
        leader = followers.remove(0);
        leadersLink = new Uplink(leader, RATE);
        for (Site.Node follower : followers) {
            links.add(new Uplink(follower, RATE));
            follower.follow(leader);
        }
    }

    @AfterEach
    void tearDown() throws Exception {
        site.close();
    }

    private void assertReaches(List<Site.Node> hosts, CatalogItem item, byte[] bytes) throws IOException {
        await().until(() -> hosts.stream().allMatch(host -> host.holds(item)));
        for (Site.Node host : hosts) {
            assertThat(Arrays.equals(host.bytes(item.digest()), bytes)).isTrue();
        }
    }

    @Test
    void theLeaderSendsContentOnceAndTheFollowersForwardIt() throws IOException {
        byte[] bytes = Site.random(8 * MIB, 1);

        CatalogItem item = leader.upload("bundle", bytes);

        assertReaches(followers, item, bytes);
        assertThat(leadersLink.sent()).isBetween(8L * MIB, 12L * MIB);
    }

    @Test
    void chunksArePrefetchedDuringAnUploadButTheItemAppearsOnlyAfterIt() throws IOException {
        byte[] bytes = Site.random(16 * MIB, 2);
        String id = leader.uploads
                .create("bundle", OptionalLong.of(bytes.length), Site.ADMIN)
                .id();

        leader.uploads.append(id, 0, new ByteArrayInputStream(bytes, 0, 8 * MIB));

        Site.Node last = followers.get(2);
        await().until(() -> last.store.space().used() > 6 * MIB);
        assertThat(last.catalog.items()).isEmpty();
        assertThat(last.store.digests()).isEmpty();
        leader.uploads.append(id, 8 * MIB, new ByteArrayInputStream(bytes, 8 * MIB, 8 * MIB));
        assertReaches(followers, leader.uploads.finish(id, Optional.empty()), bytes);
        assertThat(leadersLink.sent()).isLessThan(24L * MIB);
    }

    /**
     * Isolates all but one follower, because the others' probes of the leader would add to the byte and channel counts.
     */
    private Site.Node onlyFollower() {
        followers.subList(1, 3).forEach(host -> site.network.isolate(host.identity.id()));
        return followers.get(0);
    }

    /**
     * The outstanding requests take longer than the grace period for yielding, so a restarted transfer would need a new
     * channel.
     */
    @Test
    void aPrefetchContinuesWhenTheItemIsAddedToTheCatalog() throws IOException {
        Site.Node follower = onlyFollower();
        leadersLink.limit(MIB);
        byte[] bytes = Site.random(16 * MIB, 10);
        String id = leader.uploads
                .create("bundle", OptionalLong.of(bytes.length), Site.ADMIN)
                .id();
        leader.uploads.append(id, 0, new ByteArrayInputStream(bytes));
        await().until(() -> leadersLink.sent() > MIB / 2);

        CatalogItem item = leader.uploads.finish(id, Optional.empty());

        await().until(() -> follower.sync.status(item).percent() >= 25);
        assertThat(follower.sync.status(item).source()).isEqualTo(leader.toString());
        leadersLink.limit(RATE);
        assertReaches(List.of(follower), item, bytes);
        assertThat(leadersLink.bulkChannels()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "20, 6, 16"})
    void onlyAHighLatencySourceGetsSeveralChannels(int millis, int min, int max) throws IOException {
        Site.Node follower = onlyFollower();
        follower.connectTime = Duration.ofMillis(millis);
        leadersLink.limit(8 * MIB);
        byte[] bytes = Site.random(8 * MIB, 11);

        assertReaches(List.of(follower), leader.upload("bundle", bytes), bytes);

        assertThat(leadersLink.bulkChannels()).isBetween(min, max);
    }

    @Test
    void itemWatchersAreNotifiedOfCompletionButNotOfProgress() throws IOException {
        Site.Node follower = onlyFollower();
        leadersLink.limit(2 * MIB);
        CatalogItem item = leader.upload("bundle", Site.random(8 * MIB, 12));
        await().until(() -> follower.sync.status(item).percent() >= 10);
        List<Boolean> held = new CopyOnWriteArrayList<>();

        try (Subscription watch = follower.catalog.watchItems(() -> held.add(follower.holds(item)))) {
            await().until(() -> follower.sync.status(item).percent() >= 40);
            leadersLink.limit(RATE);
            await().until(() -> held.contains(true));
        }

        assertThat(held).containsOnly(true);
    }

    @Test
    void aSlowHostIsBypassed() throws IOException {
        links.get(0).limit(128 << 10); // the transfer would take a minute
        byte[] bytes = Site.random(8 * MIB, 3);

        CatalogItem item = leader.upload("bundle", bytes);

        assertReaches(followers, item, bytes);
        assertThat(links.get(0).sent()).isLessThan(2L * MIB);
    }

    @Test
    void theChainRoutesAroundAHostThatDies() throws IOException {
        leadersLink.limit(8 * MIB);
        byte[] bytes = Site.random(8 * MIB, 4);
        CatalogItem item = leader.upload("bundle", bytes);
        await().until(() -> links.get(0).sent() > MIB);

        site.network.isolate(followers.get(0).identity.id());

        assertReaches(followers.subList(1, 3), item, bytes);
        assertThat(leadersLink.sent()).isLessThan(14L * MIB);
    }

    static Stream<Named<Consumer<Uplink>>> attacks() {
        return Stream.of(
                Named.of(
                        "corrupt data",
                        link -> link.tamper(frame -> {
                            frame[frame.length - 1] ^= 1;
                            return frame;
                        })),
                Named.of("too many bytes", link -> link.tamper(frame -> withLength(frame, frame.length - HEAD + 1))),
                Named.of("too few bytes", link -> link.tamper(frame -> withLength(frame, frame.length - HEAD - 1))),
                Named.of("no bytes", Uplink::fallSilent),
                Named.of("a trickle of bytes", link -> link.trickleIf(() -> true)));
    }

    private static byte[] withLength(byte[] frame, int length) {
        return ByteBuffer.wrap(Arrays.copyOf(frame, HEAD + length))
                .putInt(HEAD - Integer.BYTES, length)
                .array();
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void aHostileRelayIsAuditedAndBypassed(Consumer<Uplink> attack, TestInfo test) throws IOException {
        attack.accept(links.get(0));
        byte[] bytes = Site.random(3 * MIB, 5);

        CatalogItem item = leader.upload("bundle", bytes);
        long began = System.nanoTime();

        assertReaches(followers, item, bytes);
        Duration taken = Duration.ofNanos(System.nanoTime() - began);
        System.out.println(test.getDisplayName() + ": all hosts have the content after " + taken.toMillis() + " ms");
        assertThat(followers.stream().flatMap(host -> host.audit.events().stream()))
                .isNotEmpty()
                .allMatch(act ->
                        act.subject().equals(followers.get(0).identity.id().value()));
    }

    @Test
    void aSourceThatTricklesSmallContentIsAuditedAndAbandoned() throws IOException {
        byte[] bytes = Site.random(MIB / 2, 6);
        CatalogItem item = leader.upload("bundle", bytes);
        assertReaches(followers, item, bytes);
        AtomicReference<Site.Node> hostile = new AtomicReference<>(); // the first host to receive a request
        for (Site.Node host : followers) {
            links.get(followers.indexOf(host)).trickleIf(() -> isFirst(hostile, host));
        }
        leadersLink.trickleIf(() -> isFirst(hostile, leader));
        Site.Node late = site.host("late");

        late.follow(leader);

        assertReaches(List.of(late), item, bytes);
        assertThat(late.audit.events())
                .extracting(AuditEvent::action, AuditEvent::subject)
                .containsExactly(tuple(
                        "content.source-stalled", hostile.get().identity.id().value()));
    }

    private static boolean isFirst(AtomicReference<Site.Node> first, Site.Node host) {
        first.compareAndSet(null, host);
        return first.get() == host;
    }

    @Test
    void textIsTransferredCompressed() throws IOException {
        StringBuilder text = new StringBuilder();
        new Random(7).ints(200_000, 0, 1000).forEach(number -> text.append("line with " + number + "\n"));
        byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);

        CatalogItem item = leader.upload("bundle", bytes);

        assertReaches(followers, item, bytes);
        assertThat(leadersLink.sent()).isLessThan(bytes.length / 2);
    }

    /** Changes one byte in every other MiB, and inserts and deletes some bytes. */
    private static byte[] update(byte[] before) {
        byte[] after = before.clone();
        for (int at = MIB + MIB / 2; at < after.length; at += 2 * MIB) {
            after[at] ^= 1;
        }
        System.arraycopy(after, 3 * MIB, after, 3 * MIB + 5000, 2 * MIB);
        return after;
    }

    @Test
    void anUpdateTransfersOnlyTheDeltaRegardlessOfItsName() throws IOException {
        List<Site.Node> one = List.of(onlyFollower());
        byte[] before = Site.random(8 * MIB, 8);
        assertReaches(one, leader.upload("app-1.tar", before), before);
        long sent = leadersLink.sent();
        byte[] after = update(before);

        CatalogItem item = leader.upload("app-2.tar", after);

        assertReaches(one, item, after);
        assertThat(leadersLink.sent() - sent).isLessThan(100_000);
    }

    @Test
    void anUpdateSyncsWithoutBlamingAHostIfTheEarlierVersionIsCorrupt() throws IOException {
        byte[] before = Site.random(4 * MIB, 9);
        CatalogItem old = leader.upload("app-1.tar", before);
        assertReaches(followers, old, before);
        byte[] after = before.clone();
        after[2 * MIB] ^= 1;
        Site.Node damaged = followers.get(0);
        damaged.damageChunkAt(old, 2 * MIB);

        CatalogItem item = leader.upload("app-2.tar", after);

        assertReaches(followers, item, after);
        assertThat(damaged.audit.events()).isEmpty();
    }
}
