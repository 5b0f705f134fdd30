package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.model.ComponentState;
import org.bowline.driver.kubernetes.model.Components;
import org.bowline.driver.kubernetes.model.NodePaths;

/** The daemons of a node, by name. Confined to the reconcile thread, except for {@link #get}. */
final class Daemons {
    private final Map<String, Daemon> byName = new LinkedHashMap<>();

    /** Adopts the daemons that a previous agent left running. */
    Daemons(NodePaths paths, Repairs repairs) throws IOException {
        for (String name : Components.ALL) {
            byName.put(name, new Daemon(paths, name, repairs));
        }
    }

    Daemon get(String name) {
        return Objects.requireNonNull(byName.get(name));
    }

    /**
     * Runs a daemon if it is allowed to, and otherwise leaves it as it is.
     *
     * @return whether the daemon is allowed to run and is healthy
     */
    boolean runIf(boolean allowed, String name, CommandLines commands, String configuration, Daemon.Probe probe)
            throws IOException {
        if (allowed) {
            return get(name).run(commands, configuration, probe);
        }
        get(name).hold(probe);
        return false;
    }

    Map<String, ComponentState> states(NodeRole role) {
        Map<String, ComponentState> states = new TreeMap<>();
        Components.of(role).forEach(name -> states.put(name, get(name).state()));
        return states;
    }

    /** Returns the problem of the first of these daemons that is neither running nor waiting for another. */
    Optional<String> firstProblem(List<String> names) {
        return names.stream()
                .map(this::get)
                .filter(daemon -> daemon.state() != ComponentState.RUNNING && daemon.state() != ComponentState.WAITING)
                .map(Daemon::problem)
                .findFirst();
    }

    /** Returns whether all daemons of a role are {@linkplain Daemon#isUpToDate up to date}. */
    boolean areUpToDate(NodeRole role) {
        return Components.of(role).stream().allMatch(this::isUpToDate);
    }

    /** See {@link Daemon#isUpToDate}. */
    boolean isUpToDate(String name) {
        return get(name).isUpToDate();
    }

    /** Returns whether a daemon has exited and is being restarted. */
    boolean isCrashing() {
        return byName.values().stream().anyMatch(daemon -> daemon.state() == ComponentState.FAILED);
    }

    /** See {@link Daemon#checkAgain}. */
    void checkAgain() throws IOException {
        for (Daemon daemon : byName.values()) {
            daemon.checkAgain();
        }
    }

    /** Stops these daemons in reverse order, and waits for each. */
    void stop(List<String> names) throws IOException {
        for (int i = names.size() - 1; i >= 0; i--) {
            get(names.get(i)).stop();
        }
    }

    /** Stops supervising, but leaves the daemons running. */
    void detach() throws IOException {
        for (Daemon daemon : byName.values()) {
            daemon.supervisor().detach();
        }
    }
}
