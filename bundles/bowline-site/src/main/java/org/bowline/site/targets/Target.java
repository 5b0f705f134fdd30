package org.bowline.site.targets;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.spi.rest.Role;

/**
 * One part of a site file, and the module that owns it. A target is created for each use, and decides nothing that the
 * module could decide. Calls block like those of that module.
 */
public interface Target {
    /** The name of the consent that the applications module asks for. */
    String PRIVILEGES = "privileges";

    /** Identifies the target in all versions of a site file, such as {@code setting/bowline.ingress}. */
    String id();

    /** Returns the first part of the id. Targets of one kind belong to the same module. */
    default String kind() {
        return id().replaceFirst("/.*", "");
    }

    /** Returns what users call it, such as the application's name. */
    String name();

    /** Reads the current state. */
    Comparison compare() throws IOException;

    /** @throws RefusedException {@code FORBIDDEN} unless the role may change this target */
    void require(Role role) throws RefusedException;

    /** Returns the module's plan. Call it only if the target {@linkplain Comparison#differs differs}. */
    Plan plan(Actor actor) throws IOException;

    /** Starts the change, without waiting for it. */
    void start(Approval approval, Actor actor) throws IOException;

    /** Returns whether the module is changing the target. Cheap enough to be polled. */
    boolean isBusy() throws IOException;

    /** Returns whether a change must not start while the target {@linkplain #isBusy is busy}. */
    default boolean changesOneAtATime() {
        return true;
    }

    /** Returns what a busy target is waiting for, unless its module shows that in an operation of its own. */
    default Optional<String> awaited() {
        return Optional.empty();
    }

    /** Returns why the target does not work, whether or not it is in its desired state. */
    Optional<String> problem() throws IOException;

    /** Returns whether the later targets must not be changed while this one has a {@link #problem}. */
    default boolean isPrerequisite() {
        return false;
    }

    /** Returns whether a refusal of the comparison or the plan may disappear once an earlier target has changed. */
    default boolean mayBeResolvedBy(Target earlier, Reason refusal) {
        return false;
    }

    /** Returns what is known about the change if its {@link #plan} cannot be made yet. */
    default Plan outline() throws IOException {
        return Plan.titled("Change " + name()).build();
    }

    /** Returns the secret variables that the target uses. */
    default Set<String> secrets() {
        return Set.of();
    }

    /** Returns the secret variables that were not given, and for which the target has no value to keep. */
    default Set<String> missingSecrets() throws IOException {
        return Set.of();
    }
}
