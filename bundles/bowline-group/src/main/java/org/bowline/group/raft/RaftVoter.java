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
 * This host's voter in one group: an embedded Ratis server with one division.
 *
 * <p>Ratis is started, called and stopped on one thread, {@code bowline-raft}, which exits with the voter. Otherwise
 * the thread-local state of Ratis would keep this module's classes loaded forever.
 */
public final class RaftVoter implements Closeable {
    /**
     * The configuration of a voter.
     *
     * @param directory the directory of the Raft log
     * @param replicated receives each applied state
     * @param election the election timeout
     */
    public record Options(
            Path directory, String group, HostId self, ReplicatedState replicated, Peers peers, Duration election) {}

    private static final Duration CONFIGURATION_TIMEOUT = Duration.ofSeconds(12);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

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
     * @param mayVote tests whether a host is a current or desired voter; only such hosts may send requests
     * @param changed called when the leader or the voters may have changed; must not block
     * @param disowned called with another voter's revision when that voter does not recognise this host as a voter;
     *     must not block
     */
    public RaftVoter(Options options, Predicate<HostId> mayVote, Runnable changed, LongConsumer disowned) {
        this.options = options;
        this.groupId = RaftGroupId.valueOf(uuid(options.group()));
        this.selfId = RaftPeerId.valueOf(options.self().value());
        this.channels = new RaftChannelPool(options.peers(), options.group(), disowned);
        this.machine = new GroupStateMachine(options.replicated(), changed);
        this.filter = new RaftRequestFilter(this, mayVote, channels);
        this.thread = Executors.newSingleThreadExecutor(job -> {
            Thread created = new NamedThreads("bowline-raft", 0).newThread(job);
            created.setContextClassLoader(RaftVoter.class.getClassLoader());
            return created;
        });
    }

    /** Derives the Ratis group id from a Bowline group id. */
    static UUID uuid(String group) {
        return UUID.nameUUIDFromBytes(("bowline-group:" + group).getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Starts the server and waits until it is running. Does not wait for a leader.
     *
     * @param voters the last known voters; if this host is not among them, it waits to be added
     * @param seed the initial state of a new group; null if the group already exists or starts empty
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
            } catch (IOException | RuntimeException | Error e) { // close the server to release its lock
                built.close();
                throw e;
            }
            server = built;
            return null;
        });
    }

    /** Whether requests from the peer are accepted. May block while other voters are queried. */
    boolean acceptsRequestsFrom(HostId peer) {
        return filter.acceptsRequestsFrom(peer);
    }

    /** Serves one request from another voter. */
    RaftFrame respond(HostId peer, RaftFrame request) {
        return filter.respond(peer, request);
    }

    /** Whether the log has failed or Ratis has shut down. The voter must then be replaced. */
    public boolean broken() {
        RaftServer.Division division = division();
        return machine.logFailed() || (division != null && !division.getInfo().isAlive());
    }

    /**
     * Whether the voter needs a restart, either because it is stuck in its term (for example, after the disk filled up)
     * or because it is a leader that rejects every configuration change or neglects a voter. This is also briefly true
     * at the start of each term.
     */
    public boolean stalled() throws IOException {
        return refusesChanges
                || RatisWorkarounds.isStalled(division())
                || RatisWorkarounds.hasLostAnAppender(division());
    }

    /** Whether this host is the leader and has applied all entries from earlier terms. */
    public boolean leads() {
        RaftServer.Division division = division();
        return division != null && division.getInfo().isLeaderReady();
    }

    /** Returns the leader, or empty if it is unknown. */
    public Optional<HostId> leader() {
        RaftServer.Division division = division();
        return Optional.ofNullable(division == null ? null : division.getInfo().getLeaderId())
                .map(id -> new HostId(id.toString()));
    }

    /** Whether a leader is known and every entry known to be committed has been applied. */
    public boolean caughtUp() {
        RaftServer.Division division = division();
        return division != null
                && (division.getInfo().isLeaderReady()
                        || (leader().isPresent()
                                && !division.getInfo().isLeader()
                                && division.getInfo().getLastAppliedIndex()
                                        >= division.getRaftLog().getLastCommittedIndex()));
    }

    /** Returns the voters in the latest configuration; empty if this host has not been added yet. */
    public Set<HostId> voters() {
        RaftServer.Division division = division();
        return division == null ? new TreeSet<>() : hosts(division.getRaftConf().getCurrentPeers());
    }

    /** Whether the host is a voter, including an outgoing voter during a configuration change. */
    public boolean isVoter(HostId host) {
        RaftServer.Division division = division();
        return division != null && hosts(division.getRaftConf().getAllPeers()).contains(host);
    }

    /** Returns the voters that are not responding to this host. */
    public Set<HostId> unreachableVoters() {
        Set<HostId> unreachable = voters();
        unreachable.retainAll(channels.failing());
        return unreachable;
    }

    /** Asks the other voters whether this host is still a voter. A negative response is reported to the callback. */
    public void checkVoterStatus() {
        channels.checkVoterStatus(options.self(), voters());
    }

    private static Set<HostId> hosts(Collection<RaftPeer> peers) {
        return peers.stream()
                .map(peer -> new HostId(peer.getId().toString()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the latest state that this voter has applied. */
    public GroupState state() {
        return machine.state();
    }

    /** Creates a commit. The caller should retry it until the result is known; it is applied at most once. */
    public RaftCommit commit(byte[] entry) {
        return new RaftCommit(this, channels, client, calls.incrementAndGet(), entry);
    }

    /** Submits an entry to this host, which must be the leader, and waits for the reply containing the revision. */
    byte[] submit(ClientId from, long call, byte[] entry, Duration limit) throws IOException {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(from)
                .setServerId(selfId)
                .setGroupId(groupId)
                .setCallId(call)
                .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        RaftClientReply reply = awaitSuccess(onThread(() -> running().submitClientRequestAsync(request)), limit);
        return reply.getMessage().getContent().toByteArray();
    }

    /** Adds a voter. Must be called on the leader. Fails after several seconds if the host is unreachable. */
    public void addVoter(HostId host) throws IOException {
        Set<HostId> next = new TreeSet<>(voters());
        next.add(host);
        setVoters(next);
    }

    /** Whether the host, as a current or joining voter, has recently responded to this leader. */
    public boolean isResponsive(HostId host) throws IOException {
        return responsiveVoters().contains(host);
    }

    /**
     * Removes all voters except the given ones. Must be called on the leader, which must be one of the remaining
     * voters.
     *
     * @throws IOException if the change fails, or if the remaining voters would not have a quorum
     */
    public void keepVoters(Set<HostId> remaining) throws IOException {
        long reachable =
                1 + responsiveVoters().stream().filter(remaining::contains).count();
        if (2 * reachable <= remaining.size()) {
            throw new IOException("only " + reachable + " of the voters " + remaining + " are reachable");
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
            awaitSuccess(onThread(() -> running().setConfigurationAsync(request)), CONFIGURATION_TIMEOUT);
        } catch (IOException e) {
            // after failed voters are replaced, Ratis can report "duplicated" voters until it is restarted
            refusesChanges = e.getCause() instanceof IllegalStateException;
            throw e;
        }
    }

    /**
     * Transfers leadership to the candidate that responded most recently. Must be called on the leader. Ratis accepts
     * no commits until the transfer completes or times out.
     *
     * @return the new leader
     * @throws IOException if the transfer fails, or if no candidate has responded recently
     */
    public HostId transfer(Set<HostId> candidates) throws IOException {
        HostId next = responsiveVoters().stream()
                .filter(candidates::contains)
                .findFirst()
                .orElseThrow(() -> new IOException("no reachable voter can take over as leader"));
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                client,
                selfId,
                groupId,
                calls.incrementAndGet(),
                RaftPeerId.valueOf(next.value()),
                TRANSFER_TIMEOUT.toMillis());
        awaitSuccess(onThread(() -> running().transferLeadershipAsync(request)), CONFIGURATION_TIMEOUT);
        return next;
    }

    /**
     * Returns the other voters that are responding to this leader, most recent first. A new leader initialises each
     * voter's idle time to the maximum election timeout, so only a shorter time indicates a real response.
     */
    private List<HostId> responsiveVoters() throws IOException {
        RaftServer.Division division = running().getDivision(groupId);
        int silence = division.properties().maxRpcTimeoutMs();
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .filter(peer -> peer.getLastRpcElapsedTimeMs() < silence)
                .sorted(Comparator.comparingLong(ServerRpcProto::getLastRpcElapsedTimeMs))
                .map(peer -> new HostId(peer.getId().getId().toStringUtf8()))
                .toList();
    }

    private static RaftClientReply awaitSuccess(Future<RaftClientReply> future, Duration limit) throws IOException {
        RaftClientReply reply = RaftCommit.await(future, limit);
        if (!reply.isSuccess()) {
            throw new IOException(String.valueOf(reply.getException()), reply.getException());
        }
        return reply;
    }

    RaftServer running() throws IOException {
        RaftServer running = server;
        if (running == null) {
            throw new IOException("the voter is not running");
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
            return null; // the server is closing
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

    /** Stops the server without deleting its files. */
    @Override
    public void close() throws IOException {
        try {
            onThread(() -> {
                RaftServer.Division division = division();
                RaftServer running = server;
                server = null;
                if (running != null) {
                    running.close();
                }
                if (division != null) {
                    RatisWorkarounds.awaitShutdown(division);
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
