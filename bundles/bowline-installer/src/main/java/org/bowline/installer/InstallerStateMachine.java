package org.bowline.installer;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.bowline.base.installer.FallbackSet;
import org.bowline.base.installer.FeatureVersions;
import org.bowline.base.installer.InstallPhase;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.installer.InstallerTimeouts;
import org.bowline.base.installer.TrialVerdict;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes each order from one {@link InstallPhase} to the next, and what was open when the agent ended to its end. Every
 * phase is on the disk before what it names is done. One thread calls it.
 */
final class InstallerStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(InstallerStateMachine.class);

    static final int TRIES = 3;
    private static final Duration OFTEN = Duration.ofMillis(250);
    private static final Duration SELDOM = Duration.ofSeconds(1);

    private final InstalledFeatures karaf;
    private final FeatureInstaller changes;
    private final UpdateFolder folder;
    private final AgentHomes homes;
    private final AgentStart start;
    private final AgentProcess jvm;
    private final InstallerClock time;
    private final String product;

    private volatile @Nullable InstallerState state; // none until the agent has started
    private @Nullable InstallRequest order; // none where it was not read since the start
    private Duration installed = Duration.ZERO;
    private StableCondition failing = new StableCondition();
    private String trouble = ""; // why a step of this order could not be written down
    private volatile boolean shuttingDown;

    /** @param product version of the product: of another one nothing is kept */
    InstallerStateMachine(
            InstalledFeatures karaf,
            FeatureInstaller changes,
            UpdateFolder folder,
            AgentHomes homes,
            AgentProcess jvm,
            InstallerClock time,
            String product) {
        this.karaf = karaf;
        this.changes = changes;
        this.folder = folder;
        this.homes = homes;
        this.start = new AgentStart(karaf, changes, folder, homes, time, product);
        this.jvm = jvm;
        this.time = time;
        this.product = product;
    }

    /** How long to wait until the next step, unless somebody wakes us. */
    Duration pause() {
        return state == null || state.phase() == InstallPhase.INSTALLED ? OFTEN : SELDOM;
    }

    /** Whether no order is open that the next start would continue. */
    boolean rests() {
        return state != null && !phase().open();
    }

    /** The phase of the last order; a restart for an order counts as installing. Any thread may call this. */
    InstallPhase phase() {
        return shuttingDown ? InstallPhase.INSTALLING : state == null ? InstallPhase.IDLE : state.phase();
    }

    /** Does what there is to do now; a whole installation is one step. */
    void step() throws InterruptedException {
        try {
            InstallerState now = state;
            Properties file = folder.order();
            String id = InstallRequest.idOf(file);
            if (now != null && folder.lacksState()) {
                folder.write(now); // somebody emptied the folder meanwhile
            }
            if (shuttingDown) {
                LOG.debug("The agent is about to end");
            } else if (now == null) {
                recover(id, file);
            } else if (isNew(id, now)) {
                begin(now, id, file);
            } else if (now.phase() == InstallPhase.INSTALLED && order != null) {
                watch(now, order);
            } else if (now.phase().open()) {
                resume(now, id, file);
            }
        } catch (RestartRequiredException e) {
            startAnew(e);
        } catch (UncheckedIOException e) {
            trouble = FailureReasons.of(e);
            throw e;
        }
    }

    private void recover(String id, Properties file) throws RestartRequiredException, InterruptedException {
        InstallerState found = start.recall(id, file);
        if (karaf.started()) {
            changes.startUnresolved();
            boolean cutOff = found.phase().open() && found.order().equals(id);
            FeatureVersions ordered = cutOff ? InstallRequest.read(file).features() : FeatureVersions.NONE;
            InstallerState now = write(found.with(changes.installed(known(found).and(ordered))));
            state = start.uncounted(now);
            boolean settled = now.phase().open() || now.phase() == InstallPhase.FAILED;
            FeatureVersions kept = now.kept().bundles();
            Optional<String> lost = karaf.look(kept.versions().keySet()).firstWithout(kept);
            if (!settled && !now.features().equals(now.kept().features())) {
                restoreKept(now);
            } else if (!settled && lost.isPresent() && !found.features().isEmpty()) {
                // the features service does not notice; features are empty after such a start
                throw new RestartRequiredException(lost.get() + " is not there any more, as after a power cut", true);
            }
        } else if (found.phase().open()) {
            try {
                start.check(found);
            } catch (RestartRequiredException e) {
                state = found;
                throw e;
            }
        } else if (isNew(id, found) && start.isPast(AgentStart.LONGEST)) {
            take(found.of(id), InstallRequest.read(file));
            throw new RestartRequiredException("the agent does not come up to begin with it", true);
        }
    }

    private static boolean isNew(String id, InstallerState last) {
        return !id.isEmpty() && !id.equals(last.order());
    }

    /** A new order while the last one is watched means that the last one is kept. */
    private void begin(InstallerState last, String id, Properties file)
            throws RestartRequiredException, InterruptedException {
        InstallerState before = last;
        if (last.phase() == InstallPhase.INSTALLED && order != null) {
            before = commit(last, order);
        }
        InstallerState now = before.of(id);
        InstallRequest ordered;
        try {
            ordered = InstallRequest.read(file);
        } catch (IllegalArgumentException e) {
            LOG.warn("Order {} cannot be carried out: {}", id, e.getMessage());
            write(now.to(InstallPhase.RETURNED, e.getMessage(), time.now()));
            return;
        }
        LOG.info("Order {} begins: {}", id, ordered.features().without(now.features()));
        carryOut(take(now, ordered), ordered, 1);
    }

    private InstallerState take(InstallerState last, InstallRequest ordered) {
        trouble = "";
        folder.write(changes.look(new PostInstallCheck(ordered.bundles(), ComponentBaseline.NOTHING))
                .before());
        return write(last.to(InstallPhase.INSTALLING, "", time.now()));
    }

    private void carryOut(InstallerState begun, InstallRequest ordered, int times)
            throws RestartRequiredException, InterruptedException {
        if (homes.runs(ordered.home())) {
            install(begun, ordered, times);
        } else {
            shutDownForRestart(begun, ordered);
        }
    }

    /**
     * Ends this JVM so that another home is started on trial. What becomes of the order is seen there, or here if it
     * goes back.
     */
    private void shutDownForRestart(InstallerState begun, InstallRequest ordered)
            throws RestartRequiredException, InterruptedException {
        Optional<String> problem = homes.problem(ordered.home());
        if (problem.isPresent()) {
            revert(begun, problem.get());
            return;
        }
        jvm.at("before-asking");
        homes.ask(begun.order(), ordered.home(), ordered.trial());
        jvm.at("asked");
        shuttingDown = true;
        jvm.shutDownForRestart();
    }

    /** After a crash, or when the disk could not be written. */
    private void resume(InstallerState now, String id, Properties file)
            throws RestartRequiredException, InterruptedException {
        Optional<String> returned = homes.returned(now.order());
        if (now.phase() == InstallPhase.RETURNING) {
            restoreBefore(now);
        } else if (!id.equals(now.order())) {
            revert(now, "its order is gone");
        } else if (!start.ofThisProduct(now) && !homes.onTrial(id)) {
            commit(now, InstallRequest.read(file)); // or the launcher would not have come back here
        } else if (returned.isPresent() && !homes.onTrial(id)) {
            revert(now, returned.get());
        } else if (now.tries() >= TRIES) {
            String ended = "the agent ended " + (TRIES + 1) + " times in the middle of it";
            revert(now, trouble.isEmpty() ? ended : trouble);
        } else {
            InstallerState again =
                    write(now.to(InstallPhase.INSTALLING, "", time.now()).tried(now.tries() + 1));
            LOG.info("Order {} goes on", again.order());
            carryOut(again, InstallRequest.read(file), TRIES);
        }
    }

    private void install(InstallerState begun, InstallRequest ordered, int times)
            throws RestartRequiredException, InterruptedException {
        order = ordered;
        PostInstallCheck verifier = verifier(ordered.bundles());
        FallbackSet wanted = new FallbackSet(product, ordered.features(), ordered.bundles(), ordered.repositories());
        FeatureVersions known = known(begun);
        Optional<String> wrong =
                changes.bring(wanted, known, verifier, ordered.limits().install(), times);
        jvm.at("after-call");
        InstallerState now = begun.with(changes.installed(known));
        if (wrong.isEmpty()) {
            now = write(now.to(InstallPhase.GATE, "", time.now()));
            jvm.at("gate");
            wrong = changes.prove(verifier, ordered.limits());
        }
        if (wrong.isPresent()) {
            revert(now, wrong.get());
            return;
        }
        installed = time.elapsed();
        failing = new StableCondition();
        LOG.info("Order {} is installed", now.order());
        write(now.to(InstallPhase.INSTALLED, "", time.now()));
        jvm.at("installed");
    }

    private void watch(InstallerState now, InstallRequest ordered)
            throws RestartRequiredException, InterruptedException {
        Optional<TrialVerdict> verdict =
                folder.verdict().filter(each -> each.order().equals(now.order()));
        InstallerTimeouts limits = ordered.limits();
        PostInstallCheck verifier = verifier(ordered.bundles());
        Optional<String> wrong = verifier.problem(changes.look(verifier));
        changes.stopIfEnding();
        boolean stays = failing.holds(wrong.isPresent(), time.elapsed(), limits.steady());
        if (verdict.isPresent() && verdict.get().keep() && homes.onTrial(now.order())) {
            homes.healthy(now.order());
        }
        if (verdict.isPresent() && !verdict.get().keep()) {
            revert(now, verdict.get().reason());
        } else if (wrong.isPresent() && stays) {
            revert(now, wrong.get());
        } else if (verdict.isEmpty() && isPast(limits.verdict())) {
            revert(now, "nobody said in " + limits.verdict().toSeconds() + " s to keep it");
        } else if (verdict.isPresent() && wrong.isEmpty() && isPast(limits.watch())) {
            commit(now, ordered);
        }
    }

    private boolean isPast(Duration limit) {
        return time.elapsed().minus(installed).compareTo(limit) > 0;
    }

    private InstallerState commit(InstallerState now, InstallRequest ordered) throws InterruptedException {
        Set<String> before = now.kept().repositories();
        changes.forget(before, ordered.repositories(), ordered.limits().install());
        Set<String> names = ordered.bundles().versions().keySet();
        FeatureVersions active = karaf.look(names).active(names);
        LOG.info("Order {} is kept", now.order());
        if (homes.onTrial(now.order())) {
            homes.kept(now.order());
            jvm.at("kept");
        }
        return write(now.keeping(new FallbackSet(product, ordered.features(), active, ordered.repositories()))
                .to(InstallPhase.WATCHED, "", time.now())
                .tried(0));
    }

    private void revert(InstallerState now, String reason) throws RestartRequiredException, InterruptedException {
        LOG.warn("Order {} is given back: {}", now.order(), reason);
        if (homes.onTrial(now.order())) { // the home before it notes that it is back
            homes.unwell(now.order(), reason);
            shuttingDown = true;
            jvm.shutDownForRestart();
            return;
        }
        InstallerState returning =
                write(now.to(InstallPhase.RETURNING, reason, time.now()).tried(0));
        jvm.at("returning");
        restoreBefore(returning);
    }

    /** Brings back what was kept last. */
    private void restoreBefore(InstallerState begun) throws RestartRequiredException, InterruptedException {
        InstallerState now = begun;
        Optional<String> wrong = Optional.of("the agent ended in the middle of it");
        while (now.tries() < TRIES) {
            now = write(now.tried(now.tries() + 1));
            wrong = restore(now);
            now = now.with(changes.installed(known(now)));
            if (wrong.isEmpty()) {
                // a later release may bring the same feature in the same version, made anew
                Set<String> ordered = InstallRequest.repositoriesOf(folder.order());
                changes.forget(ordered, now.kept().repositories(), InstallerTimeouts.USUAL.install());
                write(now.to(InstallPhase.RETURNED, now.reason(), time.now()).tried(0));
                LOG.info("What was before order {} is there again", now.order());
                return;
            }
        }
        throw new RestartRequiredException(
                "%s; what was before could not be put back: %s".formatted(now.reason(), wrong.orElseThrow()), false);
    }

    /** Tries once to restore the kept set; answers what is wrong, or nothing. */
    private Optional<String> restore(InstallerState now) throws RestartRequiredException, InterruptedException {
        FallbackSet kept = now.kept();
        PostInstallCheck verifier = verifier(kept.bundles());
        InstallerTimeouts limits = order == null ? InstallerTimeouts.USUAL : order.limits();
        Optional<String> wrong = changes.bring(kept, known(now), verifier, limits.install(), 1);
        return wrong.isPresent() ? wrong : changes.prove(verifier, limits);
    }

    /**
     * After Karaf's cache was lost the product's own features are there, not what was kept. What that needs may have
     * changed since it was kept, so only its bundles are checked.
     */
    private void restoreKept(InstallerState begun) throws RestartRequiredException, InterruptedException {
        LOG.info(
                "What was kept is not what is here, and is brought back: {}",
                begun.kept().features());
        InstallerState now = begun;
        Optional<String> wrong = Optional.of(now.reason());
        while (now.tries() < TRIES) {
            now = write(now.tried(now.tries() + 1));
            PostInstallCheck verifier = verifier(now.kept().bundles());
            wrong = changes.bring(now.kept(), known(now), verifier, InstallerTimeouts.USUAL.install(), 1);
            now = now.with(changes.installed(known(now)));
            if (wrong.isEmpty()) {
                write(now.tried(0));
                return;
            }
        }
        String reason = "what was kept could not be brought back: " + wrong.orElseThrow();
        LOG.error("{}; the agent runs what its product brought", reason);
        write(now.to(InstallPhase.FAILED, reason, time.now()));
    }

    /**
     * Only a new process without Karaf's cache helps against a module that hangs. If that module was there before the
     * order, the order goes on in the new process, once.
     */
    private void startAnew(RestartRequiredException hang) {
        String reason = String.valueOf(hang.getMessage());
        InstallerState now = state;
        if (now == null) {
            throw new IllegalStateException(reason);
        }
        LOG.error("Order {}: {}", now.order(), reason);
        if (homes.onTrial(now.order()) && now.phase().open()) {
            homes.unwell(now.order(), reason);
            shuttingDown = true;
            jvm.killForRestart();
            return;
        }
        folder.askForCleanCache(); // first: nobody looks after a start without an open order
        boolean goesOn = hang.old() && now.phase() == InstallPhase.INSTALLING && now.tries() == 0;
        boolean returns = now.phase().open() && !goesOn;
        InstallerState next =
                returns ? now.to(InstallPhase.RETURNED, reason, time.now()).tried(0) : now;
        write(next.with(FeatureVersions.NONE)); // so that nobody takes what was kept for back already
        jvm.killForRestart();
    }

    /** Features that came by an order, whatever their name. */
    private FeatureVersions known(InstallerState now) {
        FeatureVersions known = now.kept().features().and(now.features());
        return order == null ? known : known.and(order.features());
    }

    private PostInstallCheck verifier(FeatureVersions bundles) {
        return new PostInstallCheck(bundles, folder.before());
    }

    private InstallerState write(InstallerState next) {
        folder.write(next);
        state = next;
        return next;
    }
}
