package org.bowline.content.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.transport.Channel;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.wire.ContentClient;
import org.bowline.content.wire.TransferRateLimit;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class ContentSourcesTest {
    private final TestIdentity self = new TestIdentity();
    private final HostId host = new TestIdentity().id();
    private final List<ScriptedChannel> opened = new ArrayList<>();
    private final IdleInput idleTime = new IdleInput();
    private final MemoryGroup group =
            new MemoryGroup(new MemoryGroup.World(), new Member(self.id(), self.key(), TestHost.linkableFacts("a"), 0));
    private final ContentSlice contentSlice = new ContentSlice(group);
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final AtomicInteger reads = new AtomicInteger();
    private final ContentSources sources = new ContentSources(
            group,
            new RecordingPeers(),
            new HostContentReports(counting(new MemoryPresence(board, self.id(), "boot")), contentSlice),
            new MemoryAudit(self.id()),
            TransferRateLimit.unlimited());

    /** Counts how often the presence table is copied. */
    private Presence counting(Presence presence) {
        return (Presence) Proxy.newProxyInstance(
                Presence.class.getClassLoader(), new Class<?>[] {Presence.class}, (proxy, method, args) -> {
                    reads.addAndGet(method.getName().equals("reports") ? 1 : 0);
                    return method.invoke(presence, args);
                });
    }

    /** Adds a member that reports having all content up to the given revision. */
    private HostId member(long revision) throws IOException {
        TestIdentity identity = new TestIdentity();
        Member member = new Member(identity.id(), identity.key(), TestHost.linkableFacts("b"), 0);
        group.commit(Commit.of(CatalogEntries.ADMIN, new Change.Admit(member)));
        ContentReport report =
                new ContentReport(revision, HostContentStatus.State.SYNCED, 100, "", "", Map.of(), 0, "");
        new MemoryPresence(board, identity.id(), "boot").publish(ContentReport.KEY, Json.bytes(report));
        return identity.id();
    }

    @Test
    void holdersComeFirstStartingWithTheLeastUsed() throws IOException {
        CatalogItem item = contentSlice.add(CatalogEntries.entry(1).value(), CatalogEntries.ADMIN);
        long listed = contentSlice.get(item.digest()).orElseThrow().revision();
        HostId without = member(listed - 1);
        HostId busy = member(listed);
        HostId free = member(listed);
        HostId unreachable = member(listed);
        board.reachable(unreachable, false);
        sources.open(busy);

        assertThat(sources.candidates(sources.holders(item), Set.of())).containsExactly(free, busy, without);
    }

    @Test
    void onlyReachableHostsThatReportTheItemCountAsHolders() throws IOException {
        CatalogItem item = contentSlice.add(CatalogEntries.entry(1).value(), CatalogEntries.ADMIN);
        Entry<CatalogItem> listed = contentSlice.get(item.digest()).orElseThrow();
        member(listed.revision() - 1);
        HostId unreachable = member(listed.revision());
        board.reachable(unreachable, false);
        assertThat(sources.holders(item)).containsOnly(item.addedOn());
        assertThat(sources.held(List.of(listed))).isEmpty();

        board.reachable(unreachable, true);

        assertThat(sources.holders(item)).containsOnly(item.addedOn(), unreachable);
        assertThat(sources.held(List.of(listed))).containsExactly(item.digest());
    }

    @Test
    void aBusyHostIsDistinguishedFromAnUnreachableOrDishonestOne() throws IOException {
        CatalogItem item = contentSlice.add(CatalogEntries.entry(1).value(), CatalogEntries.ADMIN);
        HostId holder = member(contentSlice.get(item.digest()).orElseThrow().revision());
        IOException cause = new IOException("closed");

        sources.pause(holder, cause, true);
        assertThat(sources.hasBusyHolder(item)).isTrue();

        sources.pause(holder, cause, false);
        assertThat(sources.hasBusyHolder(item)).isFalse();

        sources.distrust(holder, "a wrong chunk");
        sources.pause(holder, cause, true);
        assertThat(sources.hasBusyHolder(item)).isFalse();
    }

    @Test
    void theNumberOfPresenceReadsDoesNotGrowWithTheGroup() throws IOException {
        CatalogItem item = contentSlice.add(CatalogEntries.entry(1).value(), CatalogEntries.ADMIN);
        member(0);
        sources.candidates(sources.holders(item), Set.of());
        int few = reads.getAndSet(0);
        for (int i = 0; i < 40; i++) {
            member(i);
        }

        assertThat(sources.candidates(sources.holders(item), Set.of())).hasSize(41);

        assertThat(reads).hasValue(few);
    }

    @Test
    void aReleasedChannelIsReused() throws IOException {
        ContentClient first = sources.open(host);
        sources.release(first, true);
        sources.closeIdle(true);

        assertThat(sources.open(host)).isSameAs(first);
        assertThat(opened).hasSize(1);
    }

    @Test
    void aChannelThatThePeerHasClosedIsReplaced() throws IOException {
        ContentClient first = sources.open(host);
        sources.release(first, true);
        idleTime.ended = true;

        assertThat(sources.open(host)).isNotSameAs(first);
        assertThat(opened).hasSize(2);
        assertThat(opened.get(0).isClosed()).isTrue();
    }

    @Test
    void onlyOneChannelToAHostIsKeptWhenNothingIsMissing() throws IOException {
        ContentClient first = sources.open(host);
        ContentClient second = sources.open(host);
        sources.release(first, true);
        sources.release(second, true);

        sources.closeIdle(true);

        assertThat(opened).extracting(ScriptedChannel::isClosed).containsExactly(true, false);
    }

    private final class RecordingPeers implements Peers {
        @Override
        public Channel open(HostId member, String protocol) {
            ScriptedChannel channel = new ScriptedChannel(host, idleTime);
            opened.add(channel);
            return channel;
        }

        @Override
        public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) {
            throw new UnsupportedOperationException();
        }
    }

    /** A stream from a peer that sends nothing and eventually closes the channel. */
    private static final class IdleInput extends InputStream {
        private boolean ended;

        @Override
        public int read() throws IOException {
            if (ended) {
                return -1;
            }
            throw new SocketTimeoutException("read timed out");
        }
    }
}
