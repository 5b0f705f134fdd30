package org.bowline.group.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.base.thread.NamedThreads;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.jspecify.annotations.Nullable;

/**
 * This host's part in one group's decisions: an embedded Ratis server with one division.
 *
 * <p>All that starts, asks and stops Ratis runs on one thread, {@code bowline-raft}, which ends with it: what Ratis
 * leaves behind in threads would else keep this bundle's classes for ever.
 */
public final class RaftVoter implements Closeable {
    /**
     * What a voter works with.
     *
     * @param directory of its log
     * @param replicated takes each state that it applies
     * @param election how long it hears nothing of the leader before it elects another
     */
    public record Options(
            Path directory, String group, HostId self, ReplicatedState replicated, Peers peers, Duration election) {}

    private static final Duration CONFIGURING = Duration.ofSeconds(12);
    private static final Duration TRANSFER = Duration.ofSeconds(3);

    private final Options options;
    private final RaftGroupId groupId;
    private final RaftPeerId selfId;
    private final RaftChannelPool channels;
    private final GroupStateMachine machine;
    private final RaftRequestFilter filter;
    private final ExecutorService thread;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private volatile @Nullable RaftServer server;
    private volatile boolean refusesChanges;

    /**
     * @param mayVote whether that host is answered: a voter, or wanted as one
     * @param changed called when leader or voters may have changed; must not block
     * @param disowned told at which revision another voter does not know this host as one; must not block
     */
    public RaftVoter(Options options, Predicate<HostId> mayVote, Runnable changed, LongConsumer disowned) {
        this.options = options;
        this.groupId = RaftGroupId.valueOf(uuid(options.group()));
        this.selfId = RaftPeerId.valueOf(options.self().value());
        this.channels = new RaftChannelPool(options.peers(), options.group(), disowned);
        this.machine = new GroupStateMachine(options.replicated(), changed);
        this.filter = new RaftRequestFilter(this, mayVote, channels);
        this.thread = Executors.newSingleThreadExecutor(job -> {
            Thread made = new NamedThreads("bowline-raft", 0).newThread(job);
            made.setContextClassLoader(RaftVoter.class.getClassLoader());
            return made;
        });
    }

    /** Ratis's name of a group. */
    static UUID uuid(String group) {
        return UUID.nameUUIDFromBytes(("bowline-group:" + group).getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Starts the server and waits until it runs, not until anybody leads.
     *
     * @param voters as this host last knew them; without itself it waits to be added
     * @param seed what a new group begins with; null for one that exists or begins with nothing
     */
    public void start(Set<HostId> voters, @Nullable GroupState seed) throws IOException {
        Set<HostId> first = voters.contains(options.self()) ? voters : Set.of();
        Parameters parameters = new Parameters();
        parameters.put(PeersRpcType.CHANNELS, channels, RaftChannelPool.class);
        boolean alone = first.equals(Set.of(options.self()));
        onThread(() -> {
            RaftSettings.requireSpace(options.directory());
            if (seed != null) {
                Path division = options.directory().resolve(groupId.getUuid().toString());
                RaftSnapshots.seed(division, seed);
            }
            RaftServer built = RaftServer.newBuilder()
                    .setServerId(selfId)
                    .setGroup(RaftGroup.valueOf(groupId, peers(first)))
                    .setStateMachine(machine)
                    .setProperties(RaftSettings.of(options.directory(), options.election(), alone))
                    .setParameters(parameters)
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
            try {
                built.start();
            } catch (IOException | RuntimeException | Error e) { // or its lock stays
                built.close();
                throw e;
            }
            server = built;
            return null;
        });
    }

    /** Whether that host is one that may vote. May wait for what other voters say of it. */
    boolean listensTo(HostId peer) {
        return filter.listensTo(peer);
    }

    /** Serves one request of another voter. */
    RaftFrame answer(HostId peer, RaftFrame request) {
        return filter.answer(peer, request);
    }

    /** Whether its log failed, or Ratis ended it: it does nothing any more and must be replaced. */
    public boolean broken() {
        RaftServer.Division division = division();
        return machine.logFailed() || division != null && !division.getInfo().isAlive();
    }

    /**
     * Whether only a new start helps: it is stuck in its term, as after a full disk, or it leads and refuses each
     * change of the voters. Also true for a moment with each new term.
     */
    public boolean stalled() throws IOException {
        return refusesChanges || RatisWorkarounds.isStalled(division());
    }

    /** Whether this host leads and has applied all that came before. */
    public boolean leads() {
        RaftServer.Division division = division();
        return division != null && division.getInfo().isLeaderReady();
    }

    /** Who leads; empty if unknown. */
    public Optional<HostId> leader() {
        RaftServer.Division division = division();
        return Optional.ofNullable(division == null ? null : division.getInfo().getLeaderId())
                .map(id -> new HostId(id.toString()));
    }

    /** Whether a leader is known and all that is known to be committed is applied. */
    public boolean caughtUp() {
        RaftServer.Division division = division();
        return division != null
                && (division.getInfo().isLeaderReady()
                        || leader().isPresent()
                                && !division.getInfo().isLeader()
                                && division.getInfo().getLastAppliedIndex()
                                        >= division.getRaftLog().getLastCommittedIndex());
    }

    /** The voters by the newest configuration; empty for a host that nobody added yet. */
    public Set<HostId> voters() {
        RaftServer.Division division = division();
        return division == null ? new TreeSet<>() : hosts(division.getRaftConf().getCurrentPeers());
    }

    /** Whether that host is a voter, or still is one while the configuration changes. */
    public boolean knows(HostId host) {
        RaftServer.Division division = division();
        return division != null && hosts(division.getRaftConf().getAllPeers()).contains(host);
    }

    /** The voters that do not answer this one. */
    public Set<HostId> silent() {
        Set<HostId> silent = voters();
        silent.retainAll(channels.failing());
        return silent;
    }

    /** Asks the voters whether this host is still one of them; who denies it disowns it. */
    public void askOthers() {
        channels.askAbout(options.self(), voters());
    }

    private static Set<HostId> hosts(Collection<RaftPeer> peers) {
        return peers.stream()
                .map(peer -> new HostId(peer.getId().toString()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The state as far as this voter applied it. */
    public GroupState state() {
        return machine.state();
    }

    /** Begins one commit; ask for it again until it is settled, it takes effect once. */
    public RaftCommit commit(byte[] entry) {
        return new RaftCommit(this, channels, client, calls.incrementAndGet(), entry);
    }

    /** Submits to this host, which must lead; waits for the reply, which holds the revision. */
    byte[] submit(ClientId from, long call, byte[] entry, Duration limit) throws IOException {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(from)
                .setServerId(selfId)
                .setGroupId(groupId)
                .setCallId(call)
                .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        RaftClientReply reply = settle(onThread(() -> running().submitClientRequestAsync(request)), limit);
        return reply.getMessage().getContent().toByteArray();
    }

    /** Adds a voter, on the leader; fails after some seconds if that is away. */
    public void addVoter(HostId host) throws IOException {
        Set<HostId> next = new TreeSet<>(voters());
        next.add(host);
        setVoters(next);
    }

    /** Whether that host has answered this leader a moment ago, be it a voter or on its way in. */
    public boolean isAnsweredBy(HostId host) throws IOException {
        return answering().contains(host);
    }

    /**
     * Removes all other voters, on the leader, which remains.
     *
     * @throws IOException also if those that remain and answer are no majority: nothing could be decided any more
     */
    public void keepVoters(Set<HostId> remaining) throws IOException {
        long there = 1 + answering().stream().filter(remaining::contains).count();
        if (2 * there <= remaining.size()) {
            throw new IOException("only " + there + " of the voters " + remaining + " are there");
        }
        setVoters(remaining);
    }

    private void setVoters(Set<HostId> voters) throws IOException {
        SetConfigurationRequest request = new SetConfigurationRequest(
                client,
                selfId,
                groupId,
                calls.incrementAndGet(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInNewConf(List.copyOf(peers(voters)))
                        .build());
        try {
            settle(onThread(() -> running().setConfigurationAsync(request)), CONFIGURING);
        } catch (IOException e) {
            // after some changes of voters that died, Ratis finds "duplicated" ones until it starts again
            refusesChanges = e.getCause() instanceof IllegalStateException;
            throw e;
        }
    }

    /**
     * Hands the lead to the one of those voters that answered last, on the leader. Until it has taken over, or the time
     * for that is up, Ratis takes no commits.
     *
     * @return who leads now
     * @throws IOException also if none of them has answered for a while
     */
    public HostId transfer(Set<HostId> candidates) throws IOException {
        HostId next = answering().stream()
                .filter(candidates::contains)
                .findFirst()
                .orElseThrow(() -> new IOException("none of the voters can lead"));
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                client,
                selfId,
                groupId,
                calls.incrementAndGet(),
                RaftPeerId.valueOf(next.value()),
                TRANSFER.toMillis());
        settle(onThread(() -> running().transferLeadershipAsync(request)), CONFIGURING);
        return next;
    }

    /**
     * The other voters that answer this leader, the latest answer first. A new leader has each down as silent for the
     * longest election timeout, so only a shorter silence is a real answer.
     */
    private List<HostId> answering() throws IOException {
        RaftServer.Division division = running().getDivision(groupId);
        int silence = division.properties().maxRpcTimeoutMs();
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .filter(peer -> peer.getLastRpcElapsedTimeMs() < silence)
                .sorted(Comparator.comparing(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(peer -> new HostId(peer.getId().getId().toStringUtf8()))
                .toList();
    }

    private static RaftClientReply settle(Future<RaftClientReply> future, Duration limit) throws IOException {
        RaftClientReply reply = RaftCommit.await(future, limit);
        if (!reply.isSuccess()) {
            throw new IOException(String.valueOf(reply.getException()), reply.getException());
        }
        return reply;
    }

    RaftServer running() throws IOException {
        RaftServer running = server;
        if (running == null) {
            throw new IOException("the voter does not run");
        }
        return running;
    }

    HostId self() {
        return options.self();
    }

    RaftGroupId groupId() {
        return groupId;
    }

    private RaftServer.@Nullable Division division() {
        RaftServer running = server;
        try {
            return running == null ? null : running.getDivision(groupId);
        } catch (IOException e) {
            return null; // closing
        }
    }

    private static Collection<RaftPeer> peers(Set<HostId> hosts) {
        return hosts.stream()
                .map(host -> RaftPeer.newBuilder().setId(host.value()).build())
                .toList();
    }

    private <T> T onThread(Callable<T> job) throws IOException {
        try {
            return RaftCommit.await(thread.submit(job), Duration.ofSeconds(30));
        } catch (RejectedExecutionException e) {
            throw new IOException("the voter has stopped", e);
        }
    }

    /** Stops the server; what it wrote stays. */
    @Override
    public void close() throws IOException {
        try {
            onThread(() -> {
                RaftServer running = server;
                server = null;
                if (running != null) {
                    running.close();
                }
                filter.awaitSnapshot();
                return null;
            });
        } finally {
            channels.close();
            thread.shutdown();
        }
    }
}
