package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.group.raft.RaftVoter;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/** A restartable test host with a real group on disk and an in-memory network. */
final class GroupHost implements Closeable {
    /** The value type of the test slice. */
    record Note(String text) {}

    static final String SLICE = "notes";
    static final Duration LOST = Duration.ofMillis(700);
    static final Actor ANNA = new Actor("anna", "rest");

    private static final Duration ELECTION = Duration.ofMillis(800);
    private static final Duration REMOVAL_GRACE = Duration.ofSeconds(30);

    final TestIdentity identity = new TestIdentity();
    final Endpoint at;
    final TestHost host;
    final MemoryTrust trust;
    final MemoryPresence presence;
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final AtomicInteger kills = new AtomicInteger();
    private final LoopbackNetwork network;
    private LoopbackPeers peers;
    private ReplicatedGroup group;
    private Duration lost = LOST;
    private Consumer<String> steps = step -> {};

    private GroupHost(LoopbackNetwork network, Endpoint at, TestHost host) {
        this.network = network;
        this.at = at;
        this.host = host;
        trust = new MemoryTrust(identity.trusted(at));
        presence = new MemoryPresence(board, id(), host.bootId());
    }

    /** Starts a host for the first time. */
    static GroupHost start(LoopbackNetwork network, String name, Path data) throws IOException {
        Endpoint at = network.reserve();
        TestHost host = TestHost.linkable(name, data.resolve(name), at);
        GroupHost started = new GroupHost(network, at, host);
        started.start();
        return started;
    }

    /** Creates a host with a new key that uses the given host's disk. */
    static GroupHost over(TestHost disk, LoopbackNetwork network) {
        return new GroupHost(network, network.reserve(), disk);
    }

    /** Restarts the host from its disk. If it is the only voter, waits until it is ready. */
    void start() throws IOException {
        begin();
        Awaitility.await().until(() -> !isOnlyVoter() || group.current().isReadable());
    }

    /** Restarts the host without waiting for a quorum. */
    void begin() throws IOException {
        peers = new LoopbackPeers(network.join(at, identity, trust), trust);
        group = new ReplicatedGroup(
                peers,
                trust,
                identity,
                host,
                presence,
                new GroupTimeouts(ELECTION, lost, REMOVAL_GRACE),
                step -> steps.accept(step));
        group.open();
        group.handlers().forEach(peers::host);
    }

    private boolean isOnlyVoter() {
        return view().voter() && view().voters().equals(Set.of(id()));
    }

    /** Restarts the host with a different leader-loss timeout. */
    void start(Duration nextLost) throws IOException {
        lost = nextLost;
        start();
    }

    /** Stops the host. {@link #start} resumes from its disk. */
    void stop() throws IOException {
        peers.close();
        group.close();
    }

    /**
     * Simulates a crash. The next {@link #start} sees the disk as it was at that moment, with no orderly shutdown. The
     * disk still contains everything that was acknowledged to other hosts.
     */
    void kill() throws IOException {
        awaitSettled();
        kills.incrementAndGet(); // increment first, so that later commits are not reported as successful
        peers.close();
        Path copy = image(host.data().resolveSibling(host.facts().name() + "-killed"));
        stop();
        delete(host.data());
        Files.move(copy, host.data());
    }

    /**
     * Copies the disk as if the host had just crashed. Because files change concurrently, they are first hard-linked in
     * one quick pass. Snapshots are linked last, because Ratis purges its log once a new snapshot exists.
     */
    Path image(Path into) {
        Path names = into.resolveSibling(into.getFileName() + "-names");
        try {
            copy(host.data(), names, path -> !isSnapshot(path), Files::createLink);
            copy(host.data(), names, GroupHost::isSnapshot, Files::createLink);
            copy(names, into);
            delete(names);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return into;
    }

    private static boolean isSnapshot(Path file) {
        return file.getParent().endsWith("sm");
    }

    /** Starts the stopped host from the given disk image. */
    void startFrom(Path image) throws IOException {
        delete(host.data());
        copy(image, host.data());
        start();
    }

    /** Starts the stopped host with only the files from the backup. */
    void restore(Map<String, byte[]> backup) throws IOException {
        delete(host.data());
        for (Map.Entry<String, byte[]> file : backup.entrySet()) {
            Path path = host.data().resolve("group").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
        GroupBackupPart.check(host.data().resolve("group"), id());
        start();
    }

    /** Simulates a presence report in which the other host has been restored and is waiting for confirmation. */
    void seeRestored(GroupHost other) {
        byte[] request =
                other.presence.reports().get(other.id()).values().getOrDefault(RestoredHosts.NAME, new byte[] {'1'});
        new MemoryPresence(board, other.id(), other.host.bootId()).publish(RestoredHosts.NAME, request);
    }

    /** Returns the ids of the groups that have a directory on this host's disk. */
    List<String> groupsOnDisk() throws IOException {
        try (Stream<Path> all = Files.list(host.data().resolve("group"))) {
            return all.filter(Files::isDirectory)
                    .map(directory -> directory.getFileName().toString())
                    .filter(name -> CurrentGroup.isId(name))
                    .toList();
        }
    }

    /** Waits until the directories of previous groups are deleted. */
    void awaitSettled() {
        Awaitility.await().until(() -> groupsOnDisk().equals(List.of(view().id())));
    }

    /** Sets the listener that is notified after each step of a move to another group. */
    void steps(Consumer<String> next) {
        steps = next;
    }

    private static void copy(Path from, Path to) throws IOException {
        copy(from, to, path -> true, (copy, file) -> Files.copy(file, copy));
    }

    /** Copies or links one file. */
    private interface Copy {
        void make(Path copy, Path file) throws IOException;
    }

    /** Copies a directory that is in use, skipping files that are deleted concurrently. */
    private static void copy(Path from, Path to, Predicate<Path> chosen, Copy kind) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes as) throws IOException {
                Files.createDirectories(to.resolve(from.relativize(path).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes as) throws IOException {
                if (!chosen.test(path)) {
                    return FileVisitResult.CONTINUE;
                }
                try {
                    kind.make(to.resolve(from.relativize(path).toString()), path);
                } catch (NoSuchFileException e) {
                    return FileVisitResult.CONTINUE;
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path path, IOException e) throws IOException {
                if (e instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw e;
            }
        });
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Replaces a protocol handler, as a compromised host could. */
    void serve(ProtocolHandler handler) {
        peers.host(handler);
    }

    /** Simulates a presence report in which the other host is a member of the given group. */
    void seeInGroup(HostId other, String inGroup) {
        String report = "{\"id\":\"%s\",\"generation\":2,\"revision\":1}".formatted(inGroup);
        new MemoryPresence(board, other, "boot").publish("group", report.getBytes(StandardCharsets.UTF_8));
    }

    boolean leads() {
        return view().voter() && view().leader().equals(Optional.of(id()));
    }

    /** Waits until this host is allowed to take over. */
    void awaitLost() {
        Awaitility.await()
                .until(() ->
                        view().leaderLost().filter(l -> l.compareTo(LOST) > 0).isPresent());
    }

    /**
     * Promotes the given hosts to be the only voters. Waits until they are all voting and this leader has recorded the
     * change, because stopping a host any earlier could leave the old configuration without a quorum.
     */
    void letVote(GroupHost... hosts) {
        requestVoters(hosts);
        Set<HostId> ids = ids(hosts);
        Awaitility.await().until(() -> settledVoters().equals(ids));
        Awaitility.await()
                .until(() -> Stream.of(hosts).allMatch(host -> host.view().voter()));
    }

    /** Sets the desired voters, retrying while there is no leader. */
    void requestVoters(GroupHost... voters) {
        Awaitility.await().ignoreException(RefusedException.class).until(() -> {
            group.setDesiredVoters(ids(voters));
            return true;
        });
    }

    private static Set<HostId> ids(GroupHost... hosts) {
        return Stream.of(hosts).map(GroupHost::id).collect(Collectors.toSet());
    }

    private Set<HostId> settledVoters() {
        return new VoterSlice().settled(group.current().state()).orElse(Set.of());
    }

    HostId id() {
        return identity.id();
    }

    ReplicatedGroup group() {
        return group;
    }

    GroupView view() {
        return group.view();
    }

    Member member() {
        return new Member(id(), identity.key(), host.facts(), 0);
    }

    Slice<Note> notes() {
        return group.slice(SLICE, Note.class);
    }

    List<String> texts() {
        return notes().all().values().stream()
                .map(entry -> entry.value().text())
                .toList();
    }

    /** Commits a note, using its text as the key. */
    long write(String text) throws IOException {
        return write(text, text);
    }

    /** Like {@link #write}, but retries while there is no leader. */
    void writeWithRetry(String text) {
        Awaitility.await().ignoreException(RefusedException.class).until(() -> write(text) > 0);
    }

    /** @throws IOException if the commit fails, or the host is killed before it returns */
    long write(String key, String text) throws IOException {
        int before = kills.get();
        long revision = group.commit(Commit.of(ANNA, notes().put(key, new Note(text))));
        if (kills.get() != before) {
            throw new IOException(host.facts().name() + " was killed");
        }
        return revision;
    }

    /** Admits another host and makes it a follower. */
    void link(GroupHost other) throws IOException {
        group.commit(Commit.of(ANNA, new Change.Admit(other.member())));
        other.group().follow(group.invitation(other.id()));
    }

    Set<HostId> trusted() {
        return Set.copyOf(trust.all().stream().map(trusted -> trusted.id()).toList());
    }

    @Override
    public void close() throws IOException {
        stop();
    }

    /** Describes the host's state for failure messages. */
    @Override
    public String toString() {
        GroupView view = view();
        RaftVoter raft = group.current().voter();
        return "%s %s %s, leader %s, voters %s, revision %d, Raft %s"
                .formatted(
                        host.facts().name(),
                        id(),
                        view.voter() ? "votes" : "follows",
                        view.leader(),
                        view.voters(),
                        view.revision(),
                        raft == null ? "off" : raft.leader() + " of " + raft.voters());
    }
}
