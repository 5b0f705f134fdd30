package org.bowline.monitoring.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.ThreadPools;
import org.bowline.spi.monitoring.SupportSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Reads the logs and state of hosts. Each host masks its secrets before responding. A leader can query any host, but a
 * follower can query only itself.
 *
 * <p>Thread-safe. Any call may be refused with {@code HOST_UNKNOWN} or {@code USE_THE_LEADER}. Owns the
 * {@code bowline-support} threads while writing a support bundle.
 */
@Component(service = Diagnostics.class)
public final class Diagnostics {
    private static final int MAX_CONCURRENT = 4; // hosts queried at once; each holds one file in memory
    private static final int MAX_CURSOR = 64; // characters
    private static final String PRIVACY = "Private keys, passwords and their hashes, tokens, the setup code and secret"
            + " settings are removed, and no content is included. Host names, user names, content names"
            + " and IP addresses are included.";
    private static final String MODULE_FILES = " Modules on this host also add their own files, such as the logs and"
            + " events of applications. These files may contain application data, so review them before sharing.";

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<SupportSource> sources = List.of();

    private final Group group;
    private final Rpc rpc;
    private final Presence presence;
    private final Audit audit;
    private final LocalDiagnostics local;

    @Activate
    public Diagnostics(
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference Audit audit,
            @Reference LocalDiagnostics local) {
        this.group = group;
        this.rpc = DiagProtocol.client(peers);
        this.presence = presence;
        this.audit = audit;
        this.local = local;
    }

    /**
     * Returns the last lines of a host's agent log. Blocks for at most 10 s after connecting to the host.
     *
     * @param lines the number of lines, from 0 to {@link LogPage#MAX_LINES}
     * @param after the cursor from an earlier page to continue from, or an empty string to get the last lines
     * @throws RefusedException {@code PEER_UNREACHABLE}
     */
    public LogPage logs(HostId host, int lines, String after) throws IOException {
        GroupView view = group.view();
        requireReadable(view, host);
        var range = new DiagProtocol.LogRange(lines, after.length() > MAX_CURSOR ? "" : after);
        try {
            return query(host, DiagProtocol.Query.LOG, range, LogPage.class);
        } catch (RefusedException e) {
            throw new RefusedException(
                    Refusal.INTERNAL, "The log of " + view.name(host) + " cannot be read: " + e.detail(), e);
        } catch (IOException e) {
            throw new RefusedException(Refusal.PEER_UNREACHABLE, describeFailure(view, host, e), e);
        }
    }

    private <T> T query(HostId host, DiagProtocol.Query query, Object argument, Class<T> type) throws IOException {
        return host.equals(group.view().self())
                ? type.cast(local.respond(Rpc.Request.of(query, argument)))
                : rpc.call(host, query, argument, type);
    }

    private static String describeFailure(GroupView view, HostId host, IOException cause) {
        return view.name(host) + " did not respond: " + cause.getMessage();
    }

    private static void requireReadable(GroupView view, HostId host) throws RefusedException {
        if (host.equals(view.self())) {
            return;
        }
        if (view.member(host).isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "No linked host has the id " + host);
        }
        if (!view.voter()) {
            throw new RefusedException(
                    Refusal.USE_THE_LEADER,
                    "A follower can read only its own diagnostics. Use the leader "
                            + view.leaderAddress().orElse("of the group"));
        }
    }

    /** The hosts of a support bundle, sorted by name. */
    private record SelectedHosts(List<HostId> reachable, List<HostId> unreachable) {}

    private SelectedHosts hosts(GroupView view, Optional<HostId> host) throws RefusedException {
        List<HostId> selected = host.map(List::of)
                .orElseGet(() -> view.members().stream()
                        .map(Member::id)
                        .sorted(Comparator.comparing(view::name))
                        .toList());
        for (HostId one : selected) {
            requireReadable(view, one);
        }
        Map<HostId, PresenceReport> reports = presence.reports();
        Predicate<HostId> reachable = one -> one.equals(view.self())
                || (reports.containsKey(one) && reports.get(one).reachable());
        return new SelectedHosts(
                selected.stream().filter(reachable).toList(),
                selected.stream().filter(reachable.negate()).toList());
    }

    /**
     * Returns what a support bundle would contain. Does not block.
     *
     * @param host the host to include, or empty for all hosts
     */
    public SupportPlan plan(Optional<HostId> host) throws RefusedException {
        GroupView view = group.view();
        return plan(view, hosts(view, host));
    }

    private SupportPlan plan(GroupView view, SelectedHosts hosts) {
        return new SupportPlan(
                hosts.reachable().stream().map(view::name).toList(),
                hosts.unreachable().stream()
                        .map(unreachable -> view.name(unreachable) + " is unreachable")
                        .toList(),
                Stream.of(SupportFile.values())
                        .map(file -> new SupportPlan.Part(file.file, file.content))
                        .toList(),
                sources.isEmpty() ? PRIVACY : PRIVACY + MODULE_FILES);
    }

    /**
     * Streams a support bundle in zip format, adding files as the hosts respond. Waits up to 10 s for each file, and
     * for the {@link SupportSource} services on this host.
     *
     * @param host the host to include, or empty for all hosts
     * @param zip the destination, which the caller must close
     * @return the name of each host that is fully or partly missing, with the reason
     */
    public List<String> write(Optional<HostId> host, OutputStream zip, Actor actor) throws IOException {
        return audit.call(
                actor,
                "support.bundle",
                host.map(HostId::value).orElse(""),
                () -> write(host, zip),
                missing -> (host.isEmpty() ? "For all hosts" : "For one host")
                        + (missing.isEmpty() ? "" : "; " + String.join("; ", missing)));
    }

    private List<String> write(Optional<HostId> host, OutputStream zip) throws IOException {
        GroupView view = group.view();
        SelectedHosts hosts = hosts(view, host);
        ExecutorService threads = ThreadPools.queued("bowline-support", MAX_CONCURRENT);
        try (SupportArchive archive = new SupportArchive(zip)) {
            List<Future<?>> pending = new ArrayList<>();
            hosts.reachable().forEach(one -> pending.add(threads.submit(() -> collect(view, one, archive))));
            sources.forEach(new ModuleFiles(archive)::collect);
            for (Future<?> one : pending) {
                one.get();
            }
            return archive.finish(plan(view, hosts), view.name(view.self()));
        } catch (ExecutionException e) {
            throw new IOException(
                    "the support bundle cannot be written: "
                            + Objects.requireNonNull(e.getCause()).getMessage(),
                    e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while querying the hosts");
        } finally {
            threads.shutdownNow();
        }
    }

    /**
     * Adds a host's files to the archive. If the host fails to respond, the archive notes this and nothing is thrown.
     *
     * @throws UncheckedIOException if the archive cannot be written
     */
    private void collect(GroupView view, HostId host, SupportArchive archive) {
        String name = view.name(host);
        for (SupportFile file : SupportFile.values()) {
            String text;
            try {
                text = query(host, DiagProtocol.Query.FILE, file, String.class);
            } catch (RefusedException e) {
                archive.recordMissing(name + " could not provide " + file.file + ": " + e.detail());
                continue;
            } catch (IOException e) {
                archive.recordMissing(describeFailure(view, host, e));
                return;
            }
            try {
                archive.add(name, host, file, DiagProtocol.plain(text));
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }
    }
}
