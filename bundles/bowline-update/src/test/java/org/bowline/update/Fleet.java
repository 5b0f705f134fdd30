package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.Inventory;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdatesView;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.ModuleThreads;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.update.host.ActiveInstallation;
import org.bowline.update.host.ThisHost;
import org.bowline.update.inventory.Inventories;
import org.bowline.update.plan.InstalledAgent;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseBuilder;
import org.bowline.update.release.ReleaseBuilder.Publisher;
import org.bowline.update.release.ReleaseInstallations;

/** The hosts in a test. Each runs the update module with a fake installer and in-memory services. */
final class Fleet implements AutoCloseable {
    static final Actor ADMIN = new Actor("admin", "rest");
    static final String BUILT_IN =
            "bowline-audit/0.1.0 bowline-content/0.1.0 bowline-group/0.1.0 bowline-local-ui/0.1.0";

    /** The built-in features, with the content module upgraded to its next version. */
    static final String CONTENT_NEXT = BUILT_IN.replace("bowline-content/0.1.0", "bowline-content/0.1.1");

    final Publisher publisher = new Publisher();
    final MemoryPresence.Board board = new MemoryPresence.Board();
    final AtomicLong skipped = new AtomicLong(); // the offset of all clocks, in nanoseconds
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final Path base;
    private final RolloutTiming timing;
    private final List<Node> nodes = new ArrayList<>();

    /** Creates a fleet that has no canary period and lets eight followers install concurrently. */
    Fleet(Path base) {
        this(base, Duration.ZERO);
    }

    Fleet(Path base, Duration canary) {
        this(base, canary, 8);
    }

    Fleet(Path base, Duration canary, int atOnce) {
        this.base = base;
        this.timing = new RolloutTiming(
                canary,
                Duration.ofSeconds(1),
                Duration.ofSeconds(30),
                Duration.ofSeconds(30),
                Duration.ofSeconds(60),
                Duration.ofSeconds(90),
                atOnce);
    }

    static InstalledAgent product() {
        Map<String, String> features = Map.of(
                "bowline-audit", "0.1.0",
                "bowline-content", "0.1.0",
                "bowline-group", "0.1.0",
                "bowline-local-ui", "0.1.0");
        return new InstalledAgent(
                "0.1.0",
                features,
                Map.of(
                        "bowline-content",
                        List.of(new BundleIdentity("org.bowline.content", "0.1.0", false, List.of(), List.of()))));
    }

    /** Creates a standalone host that trusts the publisher's key. */
    Node host(String name) throws IOException {
        Node node = new Node(name);
        publisher.install(node.publishers, "acme");
        nodes.add(node);
        node.begin();
        return node;
    }

    /** Creates a group whose leader and followers have the given names. */
    List<Node> group(String leader, String... followers) throws IOException {
        List<Node> all = new ArrayList<>(List.of(host(leader)));
        for (String name : followers) {
            Node node = host(name);
            node.follow(all.get(0));
            all.add(node);
        }
        return all;
    }

    /** Adds content to the catalog and the store of every host. */
    Digest share(byte[] bytes) {
        nodes.forEach(node -> {
            node.content.hold(bytes);
            node.content.list(bytes);
        });
        return MemoryContent.digest(bytes);
    }

    Digest share(ReleaseBuilder builder) {
        return share(builder.signed(publisher));
    }

    /** Waits until every host reports that it is up to date. */
    void awaitUpToDate(Node seenBy) {
        soon(() -> assertThat(seenBy.view().hosts())
                .allMatch(host -> host.upToDate().orElse(false)));
    }

    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    /** Asserts that the action is refused with the given code. */
    static RefusedException refused(Refusal reason, ThrowingCallable action) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, action);
        assertThat(refused).as("refused as %s", reason).isNotNull();
        assertThat(refused.refusal()).isEqualTo(reason);
        return refused;
    }

    /**
     * Like {@link #soon}, but advances the clock by one second per poll. The clock stops after two minutes, so that a
     * slow leader does not hit the four-minute timeout and mark a host as lost.
     */
    void whileTimePasses(Runnable assertion) {
        long end = skipped.get() + Duration.ofMinutes(2).toNanos();
        soon(() -> {
            if (skipped.get() < end) {
                skip(Duration.ofSeconds(1));
            }
            assertion.run();
        });
    }

    static void soon(Runnable assertion) {
        await().pollInterval(Duration.ofMillis(20)).untilAsserted(assertion::run);
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }

    /** A host in the fleet. */
    final class Node implements AutoCloseable {
        final String name;
        final TestIdentity identity = new TestIdentity();
        final MemoryGroup group;
        final MemoryPresence presence;
        final MemoryAudit audit = new MemoryAudit(identity.id());
        final MemoryContent content = new MemoryContent(identity.id());
        final Path folder;
        final Path publishers;
        final FakeInstaller installer;
        final Path releases;
        volatile boolean restResponds = true;
        volatile BooleanSupplier uiResponds = () -> true;
        final AtomicLong restProbes = new AtomicLong();
        private InstalledAgent product = product();
        private String home = ActiveInstallation.OWN;
        private final Member member;
        private GroupUpdates updates;
        private final ModuleThreads threads = new ModuleThreads("bowline-update");

        private Node(String name) throws IOException {
            this.name = name;
            folder = base.resolve(name).resolve("update");
            releases = base.resolve(name).resolve("releases");
            publishers = base.resolve(name).resolve("etc/publishers");
            member = new Member(identity.id(), identity.key(), TestHost.linkableFacts(name), 0);
            group = new MemoryGroup(world, member);
            presence = new MemoryPresence(board, identity.id(), "boot-" + name);
            installer = new FakeInstaller(folder, BUILT_IN);
            updates = newUpdates();
        }

        private GroupUpdates newUpdates() throws IOException {
            ReleaseInstallations installations = new ReleaseInstallations(releases);
            GroupUpdates newUpdates = new GroupUpdates(
                    new GroupUpdates.Services(
                            group,
                            presence,
                            content,
                            content,
                            audit,
                            new Inventories(() -> new Inventory(List.of()), group, ScriptedChannel.peers(new byte[0]))),
                    new ThisHost(
                            product,
                            new ActiveInstallation(
                                    installations,
                                    home,
                                    product,
                                    base.resolve(name).resolve("own")),
                            installations,
                            () -> restProbes.incrementAndGet() > 0 && restResponds,
                            () -> uiResponds.getAsBoolean(),
                            folder,
                            publishers,
                            List::of,
                            () -> List.of(BundleIdentity.of(Map.of("Export-Package", "org.slf4j")::get))),
                    timing,
                    () -> System.nanoTime() + skipped.get(),
                    System::currentTimeMillis);
            newUpdates.installer = installer;
            return newUpdates;
        }

        private void begin() {
            threads.track(updates::start);
        }

        GroupUpdates updates() {
            return updates;
        }

        /** Simulates a replacement of the update module or a restart of the agent. */
        void restart() throws IOException {
            stop();
            updates = newUpdates();
            begin();
        }

        /** Simulates a restart from another installation directory that contains the given agent. */
        void startFrom(String other, InstalledAgent agent) throws IOException {
            home = other;
            product = agent;
            restart();
        }

        /** Simulates the agent exiting. The other hosts still consider it reachable. */
        void stop() {
            updates.stop();
            threads.awaitEnd();
        }

        /** Simulates a power failure. */
        void leave() {
            stop();
            board.reachable(identity.id(), false);
        }

        /** Simulates the loss of {@code data/update} while the agent is down. */
        void loseFiles() {
            stop();
            installer.forget(installer.features());
        }

        /** Simulates the loss of {@code data/update} and Karaf's cache, which leaves only the built-in features. */
        void loseAll() {
            stop();
            installer.forget(BUILT_IN);
        }

        void comeBack() throws IOException {
            board.reachable(identity.id(), true);
            updates = newUpdates();
            begin();
        }

        void follow(Node leader) throws IOException {
            leader.group.commit(Commit.of(ADMIN, new Change.Admit(member)));
            group.follow(leader.group.invitation(identity.id()));
        }

        /** Returns the state of the given host as seen from this host. */
        UpdatesView.HostState state(Node of) {
            return view().hosts().stream()
                    .filter(host -> host.host().equals(of.identity.id()))
                    .findFirst()
                    .orElseThrow();
        }

        UpdatesView view() {
            return updates.view();
        }

        RolloutView rollout() {
            return view().rollout().orElseThrow();
        }

        void awaitRollout(RolloutView.State state) {
            soon(() -> assertRollout(state));
        }

        /** Asserts the rollout's state. A failure shows the rollout's reason and the progress of each host. */
        void assertRollout(RolloutView.State state) {
            RolloutView rollout = rollout();
            assertThat(rollout.state()).as("%s", rollout).isEqualTo(state);
        }

        HostRollout lane(Node of) {
            return rollout().lanes().stream()
                    .filter(lane -> lane.host().equals(of.identity.id()))
                    .findFirst()
                    .orElseThrow();
        }

        /** Returns this host's audit events as {@code action outcome cause}. */
        List<String> recorded() {
            return audit.events().stream()
                    .map(event -> (event.action() + " " + event.outcome() + " " + event.cause())
                            .toLowerCase(java.util.Locale.ROOT)
                            .strip())
                    .toList();
        }

        @Override
        public void close() {
            stop();
            installer.close();
        }
    }
}
