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
import org.bowline.update.host.ActiveHome;
import org.bowline.update.host.ThisHost;
import org.bowline.update.inventory.Inventories;
import org.bowline.update.plan.InstalledProduct;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.BundleIdentity;
import org.bowline.update.release.ReleaseBuilder;
import org.bowline.update.release.ReleaseBuilder.Publisher;
import org.bowline.update.release.ReleaseHomes;

/** Hosts of one test, each with this module, a fake installer, and everything else in memory. */
final class Fleet implements AutoCloseable {
    static final Actor ADMIN = new Actor("admin", "rest");
    static final String AS_PRODUCED =
            "bowline-audit/0.1.0 bowline-content/0.1.0 bowline-group/0.1.0 bowline-local-ui/0.1.0";

    /** The same with the next release of the content module. */
    static final String CONTENT_NEXT = AS_PRODUCED.replace("bowline-content/0.1.0", "bowline-content/0.1.1");

    final Publisher publisher = new Publisher();
    final MemoryPresence.Board board = new MemoryPresence.Board();
    final AtomicLong skipped = new AtomicLong(); // nanoseconds that all clocks are ahead
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final Path base;
    private final RolloutTiming timing;
    private final List<Node> boxes = new ArrayList<>();

    /** A canary is believed at once, eight followers go at once. */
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

    static InstalledProduct product() {
        Map<String, String> features = Map.of(
                "bowline-audit", "0.1.0",
                "bowline-content", "0.1.0",
                "bowline-group", "0.1.0",
                "bowline-local-ui", "0.1.0");
        return new InstalledProduct(
                "0.1.0",
                features,
                Map.of(
                        "bowline-content",
                        List.of(new BundleIdentity("org.bowline.content", "0.1.0", false, List.of(), List.of()))));
    }

    /** A host in a group of one, with the publisher's key. */
    Node host(String name) throws IOException {
        Node box = new Node(name);
        publisher.install(box.publishers, "acme");
        boxes.add(box);
        box.begin();
        return box;
    }

    /** A leader and followers, named so. */
    List<Node> group(String leader, String... followers) throws IOException {
        List<Node> all = new ArrayList<>(List.of(host(leader)));
        for (String name : followers) {
            Node box = host(name);
            box.follow(all.get(0));
            all.add(box);
        }
        return all;
    }

    /** Content that every host lists and holds. */
    Digest share(byte[] bytes) {
        boxes.forEach(box -> {
            box.content.hold(bytes);
            box.content.list(bytes);
        });
        return MemoryContent.digest(bytes);
    }

    Digest share(ReleaseBuilder builder) {
        return share(builder.signed(publisher));
    }

    /** Until each host has reported, and has what is wanted. */
    void awaitUpToDate(Node seenBy) {
        soon(() -> assertThat(seenBy.view().hosts())
                .allMatch(host -> host.upToDate().orElse(false)));
    }

    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    /** That it is refused for that cause. */
    static RefusedException refused(Refusal why, ThrowingCallable action) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, action);
        assertThat(refused).as("refused as %s", why).isNotNull();
        assertThat(refused.refusal()).isEqualTo(why);
        return refused;
    }

    /**
     * As {@link #soon}, while a second passes with each look, two minutes at most: a leader that did nothing for a
     * moment must not find that a host is lost, which takes four.
     */
    void inTime(Runnable assertion) {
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
        boxes.forEach(Node::close);
    }

    /** One host. */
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
        volatile boolean restAnswers = true;
        volatile BooleanSupplier uiAnswers = () -> true;
        final AtomicLong restAsked = new AtomicLong();
        private InstalledProduct product = product();
        private String home = ActiveHome.OWN;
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
            installer = new FakeInstaller(folder, AS_PRODUCED);
            updates = made();
        }

        private GroupUpdates made() throws IOException {
            ReleaseHomes homes = new ReleaseHomes(releases);
            GroupUpdates made = new GroupUpdates(
                    new GroupUpdates.Services(
                            group,
                            presence,
                            content,
                            content,
                            audit,
                            new Inventories(() -> new Inventory(List.of()), group, ScriptedChannel.peers(new byte[0]))),
                    new ThisHost(
                            product,
                            new ActiveHome(
                                    homes, home, product, base.resolve(name).resolve("own")),
                            homes,
                            () -> restAsked.incrementAndGet() > 0 && restAnswers,
                            () -> uiAnswers.getAsBoolean(),
                            folder,
                            publishers,
                            List::of,
                            () -> List.of(BundleIdentity.of(Map.of("Export-Package", "org.slf4j")::get))),
                    timing,
                    () -> System.nanoTime() + skipped.get(),
                    System::currentTimeMillis);
            made.installer = installer;
            return made;
        }

        private void begin() {
            threads.during(updates::start);
        }

        GroupUpdates updates() {
            return updates;
        }

        /** As if this module was replaced, or the agent started again. */
        void restart() throws IOException {
            stop();
            updates = made();
            begin();
        }

        /** As if the agent started again from another home, with what that brings. */
        void startFrom(String other, InstalledProduct brings) throws IOException {
            home = other;
            product = brings;
            restart();
        }

        /** As if the agent ended, in order or not; the others do not notice yet. */
        void stop() {
            updates.stop();
            threads.awaitEnd();
        }

        /** As if the host lost its power. */
        void leave() {
            stop();
            board.reachable(identity.id(), false);
        }

        /** As if {@code data/update} was lost while the agent was off. */
        void loseFiles() {
            stop();
            installer.forget(installer.features());
        }

        /** The same, and Karaf's cache besides: the product's own features came up. */
        void loseAll() {
            stop();
            installer.forget(AS_PRODUCED);
        }

        void comeBack() throws IOException {
            board.reachable(identity.id(), true);
            updates = made();
            begin();
        }

        void follow(Node leader) throws IOException {
            leader.group.commit(Commit.of(ADMIN, new Change.Admit(member)));
            group.follow(leader.group.invitation(identity.id()));
        }

        /** The state of that host, as this one shows it. */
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

        HostRollout lane(Node of) {
            return rollout().lanes().stream()
                    .filter(lane -> lane.host().equals(of.identity.id()))
                    .findFirst()
                    .orElseThrow();
        }

        /** What was asked of it and how that ended, as {@code action outcome cause}. */
        List<String> recorded() {
            return audit.acts().stream()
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
