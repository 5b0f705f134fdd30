package org.bowline.site.operation;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.GroupRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.ReadyVoters;
import org.bowline.base.operation.Run;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.plan.SiteHistory;
import org.bowline.site.plan.SitePackage;
import org.bowline.site.plan.SitePackages;
import org.bowline.site.plan.SitePlanner;
import org.bowline.site.targets.Target;
import org.bowline.site.targets.Targets;
import org.bowline.spi.rest.Role;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies site packages, one at a time. The operation is in the group's state, so it continues after a restart, and on
 * another leader unless it needs {@link EnteredSecrets}. An operation is audited when it finishes.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-site-secrets}, and those of its {@link OperationRunner}.
 */
@Component(
        immediate = true,
        service = {SiteOperations.class, Operations.class, ContentUser.class})
public final class SiteOperations extends OperationLog<ApplyJob> implements ContentUser {
    private static final Logger LOG = LoggerFactory.getLogger(SiteOperations.class);
    private static final String SUBJECT = "site";
    private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Group group;
    private final ReadyVoters voters;
    private final Audit audit;
    private final SitePlanner planner;
    private final SiteHistory history;
    private final EnteredSecrets secrets;
    private final OperationRunner<ApplyJob> runner;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-site-secrets", this::followSecrets);
    private final Object starting = new Object(); // so that a second request cannot replace the secrets of the first
    private Subscription watch = () -> {};

    @Activate
    public SiteOperations(
            @Reference Group group,
            @Reference Presence presence,
            @Reference Host host,
            @Reference Audit audit,
            @Reference SitePackages packages,
            @Reference SitePlanner planner,
            @Reference SiteHistory history,
            @Reference Targets targets)
            throws IOException {
        this(
                group,
                new ReadyVoters(group, presence, ApplyRules.KIND),
                host,
                audit,
                packages,
                planner,
                history,
                targets);
    }

    private SiteOperations(
            Group group,
            ReadyVoters voters,
            Host host,
            Audit audit,
            SitePackages packages,
            SitePlanner planner,
            SiteHistory history,
            Targets targets)
            throws IOException {
        super(
                new ApplyRules(audit),
                new GroupRunStore<>(group, "site-operations", ApplyJob.class, () -> scope(group)),
                voters);
        this.group = group;
        this.voters = voters;
        this.audit = audit;
        this.planner = planner;
        this.history = history;
        secrets = new EnteredSecrets(host.data());
        runner = new OperationRunner<>(
                this, new ApplySteps(run -> targetsOf(run, packages, targets), history, group, PATIENCE));
    }

    /** A takeover or the restore of a backup changes the group's id, so neither continues an earlier operation. */
    private static Optional<String> scope(Group group) {
        return Optional.of(group.view().id());
    }

    private List<Target> targetsOf(Run<ApplyJob> run, SitePackages packages, Targets targets) throws IOException {
        ApplyJob job = run.state();
        Map<String, String> entered = secrets.of(run.id());
        if (job.needsSecrets() && entered.isEmpty()) {
            throw new RefusedException(Refusal.STARTING, "Another host has the secrets that were entered");
        }
        Map<String, String> values = new HashMap<>(job.variables());
        values.putAll(entered);
        SitePackage source = packages.find(job.source().value());
        return targets.of(source.manifest(), source.resolve(values), job.joining());
    }

    @Activate
    void activate() {
        watch = group.watch(loop::wake);
        loop.start();
        runner.start();
    }

    @Deactivate
    void close() {
        watch.close();
        loop.close();
        voters.setReady(false);
        runner.close();
    }

    /** Keeps a host that lacks the secrets from taking the operation over, and deletes them once they are obsolete. */
    private Duration followSecrets() {
        voters.setReady(running(SUBJECT)
                .filter(run ->
                        run.state().needsSecrets() && secrets.of(run.id()).isEmpty())
                .isEmpty());
        try {
            secrets.deleteIf(this::isObsolete);
            return secrets.isEmpty() ? ReconcileLoop.IDLE : Duration.ofMinutes(1);
        } catch (IOException e) {
            LOG.warn("Cannot delete the secrets of a site package; will retry: {}", e.toString());
            return Duration.ofMinutes(1);
        }
    }

    private boolean isObsolete(EnteredSecrets.Stored stored) {
        // A crash or the loss of quorum can keep the operation from being committed.
        boolean abandoned = secrets.age().compareTo(COMMIT_TIMEOUT) > 0
                && group.view().cannotChange(Instant.now()).isEmpty();
        return !stored.group().equals(group.view().id())
                || find(stored.operation()).map(Run::finished).orElse(abandoned);
    }

    /** Returns what was applied. An attempt whose operation no longer exists counts as failed. Does not block. */
    public SiteHistory.State state() {
        boolean idle = running(SUBJECT).isEmpty();
        SiteHistory.State state = history.state();
        ApplyAttempt last = state.last();
        boolean lost = idle
                && last != null
                && last.result() == ApplyAttempt.Result.RUNNING
                && find(last.operation()).isEmpty();
        return lost ? state.ended("The operation was interrupted by a takeover or a restore") : state;
    }

    /**
     * Returns what applying a package would do. Blocks like the plans of its steps.
     *
     * @param entered the values of variables by name
     * @throws RefusedException {@code site-busy}, {@code FORBIDDEN}, or if this host cannot change the group's state
     */
    public Plan plan(SitePackage source, Map<String, String> entered, Role role, Actor actor) throws IOException {
        return draft(source, entered, role, actor).plan();
    }

    private SitePlanner.Draft draft(SitePackage source, Map<String, String> entered, Role role, Actor actor)
            throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        requireIdle();
        return planner.plan(source, entered, role, actor);
    }

    private void requireIdle() throws RefusedException {
        RefusedException.throwIf(running(SUBJECT)
                .map(run -> new Reason(
                        SiteRefusals.BUSY,
                        run.actor().name() + " started \"" + run.state().title() + "\"")));
    }

    /** Plans again, and starts the operation, which continues in the background. Refuses like {@link #plan}. */
    public Operation apply(SitePackage source, Map<String, String> entered, Role role, Approval approval, Actor actor)
            throws IOException {
        try {
            SitePlanner.Draft draft = draft(source, entered, role, actor);
            approval.check(draft.plan());
            return view(begin(source, draft, role, actor));
        } catch (IOException e) {
            audit.record(
                    AuditEvent.failed(actor, "site.apply", source.manifest().title(), e));
            throw e;
        }
    }

    private Run<ApplyJob> begin(SitePackage source, SitePlanner.Draft draft, Role role, Actor actor)
            throws IOException {
        String id =
                "site-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        Run<ApplyJob> run = Run.of(id, SUBJECT, actor, voters.self(), ApplyJob.of(source, draft));
        ApplyAttempt attempt = new ApplyAttempt(
                source.manifest().name(),
                source.manifest().version(),
                source.manifest().contents(),
                source.envelope().keys(),
                id,
                actor.name(),
                run.since(),
                ApplyAttempt.Result.RUNNING,
                "");
        SiteHistory.State next = draft.before().started(attempt, draft.answers(), role);
        synchronized (starting) {
            requireIdle();
            Commit along = history.replace(draft.before(), next, actor);
            if (run.state().needsSecrets()) {
                secrets.store(new EnteredSecrets.Stored(
                        id, group.view().id(), draft.answers().values(true)));
            }
            try {
                start(run, along);
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_QUORUM) { // otherwise the operation may still be committed
                    secrets.deleteIf(stored -> stored.operation().equals(id));
                }
                throw e;
            }
        }
        return run;
    }

    @Override
    public void cancel(String id, Actor actor) throws IOException {
        audit.run(actor, "site.apply-cancel", id, "No further step starts", () -> super.cancel(id, actor));
    }

    @Override
    public Needs needs() {
        Map<Digest, String> users = new HashMap<>();
        running(SUBJECT).map(Run::state).ifPresent(job -> {
            String user = "the operation \"" + job.title() + "\"";
            users.put(job.source(), user);
            job.parts().forEach(part -> users.put(part, user));
        });
        return new Needs(users, List.of());
    }
}
