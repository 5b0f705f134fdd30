package org.bowline.api.operation;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Provides the operations of one kind. A module registers this as a service. REST and the shell query all such
 * services, so a client can wait for an operation without knowing which module runs it.
 *
 * <p>Thread-safe. {@link #operations} does not block.
 */
@ConsumerType
public interface Operations {
    /** Returns the running and recently finished operations, newest first. */
    List<Operation> operations();

    /**
     * Cancels an operation, either by stopping it or by requesting a change that undoes it.
     *
     * @throws org.bowline.api.RefusedException if {@link Operation#cancelling} is empty (the refusal type depends on
     *     the kind of operation), or if the request to undo it is refused
     */
    void cancel(String id, Actor actor) throws IOException;

    /** Registers a listener for the progress of operations. It must not block, and notifications may be coalesced. */
    Subscription watch(Runnable changed);
}
