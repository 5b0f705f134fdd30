package org.bowline.itests.scale;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.transport.Transport;
import org.bowline.itests.Site;

/**
 * A leader and its followers in this JVM, each on its own loopback address. All connections originate from 127.0.0.1,
 * so the per-address limits are raised. Timeouts are longer too, because all hosts share the CPU.
 */
public final class ManyHosts implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int STARTERS = 3;
    private static final int MAX_ATTEMPTS = 5;
    private static final int CONCURRENCY = 20;
    private static final Map<String, Map<String, Object>> SETTINGS = Map.of(
            "bowline.transport.tls",
            Map.of("connections.per.source", 1 << 16, "half.open", 128),
            "bowline.peers",
            Map.of("stranger.channels.per.address", 32, "dial.timeout.ms", 10_000),
            "bowline.group",
            Map.of("election.timeout.ms", 3_000));

    private final List<ComponentDescriptor> components =
            ComponentDescriptor.all(Thread.currentThread().getContextClassLoader());
    private final int net = 64 + (int) (ProcessHandle.current().pid() % 128);
    private final Path folder;
    private final int leaders;
    private final StallableTransport line = new StallableTransport();
    private final StallableTransport followerTransports = new StallableTransport();
    private final InProcessAgent leader;
    private final List<InProcessAgent> followers = new ArrayList<>();
    private final List<InProcessAgent> hosts = new ArrayList<>();

    /**
     * @param leaders the number of hosts that may become leaders. Their threads get the highest priority, because on
     *     real hardware they would not compete with hundreds of hosts for the CPU. The JVM honours priorities when it
     *     runs as root with {@code -XX:ThreadPriorityPolicy=1}.
     */
    public ManyHosts(Path folder, int leaders) throws IOException {
        this.folder = folder;
        this.leaders = leaders;
        leader = host(line::around).start();
    }

    public InProcessAgent leader() {
        return leader;
    }

    List<InProcessAgent> followers() {
        return List.copyOf(followers);
    }

    /** The leader's transport. */
    StallableTransport line() {
        return line;
    }

    /** The transports of all other hosts. */
    StallableTransport followerTransports() {
        return followerTransports;
    }

    /** Starts new standalone hosts. */
    public List<InProcessAgent> started(int count) throws IOException {
        ExecutorService starters = Executors.newFixedThreadPool(STARTERS);
        try {
            List<Future<InProcessAgent>> starting = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                InProcessAgent host = host(followerTransports::around);
                starting.add(starters.submit(host::start));
            }
            List<InProcessAgent> started = new ArrayList<>();
            for (Future<InProcessAgent> one : starting) {
                started.add(one.get());
            }
            return started;
        } catch (ExecutionException e) {
            throw new IOException("a host did not start: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            starters.shutdownNow();
        }
    }

    /**
     * Starts and links followers until the requested number is reached. Hosts are started in small batches, because a
     * standalone host uses more CPU than a follower. Each host is linked only after all hosts know about the previous
     * one. Otherwise linked hosts would be starved of CPU time and lose contact.
     */
    void growTo(int count) throws IOException {
        while (followers.size() < count) {
            for (InProcessAgent host : started(Math.min(CONCURRENCY, count - followers.size()))) {
                link(host);
                followers.add(host);
                Site.await("all know all", TIMEOUT, this::allKnowAll);
            }
        }
        Site.await("all see all", TIMEOUT, this::allSeeAll);
    }

    /** Links a host, retrying a few times if the machine was too busy. */
    private void link(InProcessAgent host) throws IOException {
        Operation ended = null;
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            host.link(leader.token());
            ended = host.linked(TIMEOUT);
            if (ended.status() == Status.COMPLETED) {
                return;
            }
            System.out.println(host.name() + " failed to link, retrying: " + ended.reason());
        }
        throw new IOException(host.name() + " did not link: " + ended);
    }

    /**
     * Creates a cluster with the given number of control-plane nodes (including the leader) and waits until the cluster
     * is running.
     */
    void cluster(int nodes) throws IOException {
        Map<HostId, NodeRole> roles = hosts.subList(0, nodes).stream()
                .collect(Collectors.toMap(InProcessAgent::id, host -> NodeRole.CONTROL_PLANE));
        Clusters clusters = leader.service(Clusters.class);
        leader.call(() -> {
            clusters.change(
                    new ClusterChange.Create("many", "roles-only", Optional.empty(), roles, Map.of()),
                    InProcessAgent.OPERATOR);
            return roles;
        });
        Site.await(
                "a cluster of " + nodes,
                TIMEOUT,
                () -> leader.group().view().voters().equals(roles.keySet())
                        && clusters.view()
                                .cluster()
                                .filter(now -> now.state() == ClusterView.State.RUNNING)
                                .isPresent());
    }

    private boolean allKnowAll() {
        return followers.stream().allMatch(host -> host.group().view().members().size() == followers.size() + 1);
    }

    private boolean allSeeAll() {
        return allKnowAll()
                && followers.stream()
                        .allMatch(host -> host.presence().reports().values().stream()
                                        .filter(said -> said.reachable())
                                        .count()
                                == followers.size() + 1);
    }

    private InProcessAgent host(UnaryOperator<Transport> around) throws IOException {
        int number = hosts.size();
        String ip = "127." + net + "." + number / 250 + "." + (number % 250 + 1);
        String name = "edge-" + number;
        int priority = number < leaders ? Thread.MAX_PRIORITY : Thread.NORM_PRIORITY;
        InProcessAgent host =
                new InProcessAgent(components, folder.resolve(name), name, ip, priority, SETTINGS, around);
        hosts.add(host);
        return host;
    }

    /** Stops all hosts, ending with the leader. */
    @Override
    public void close() throws IOException {
        IOException failed = new IOException("hosts did not stop cleanly");
        for (int i = hosts.size() - 1; i >= 0; i--) {
            try {
                hosts.get(i).close();
            } catch (IOException e) {
                failed.addSuppressed(e);
            }
        }
        if (failed.getSuppressed().length > 0) {
            throw failed;
        }
    }
}
