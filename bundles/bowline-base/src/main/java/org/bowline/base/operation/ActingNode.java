package org.bowline.base.operation;

import java.util.List;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;

/**
 * The rule for which node acts: an operation stays with its owner while that node is ready, and otherwise passes to the
 * first ready node. The first ready node also does the work that has no owner, such as schedules.
 *
 * <p>Thread-safe and non-blocking.
 */
public interface ActingNode {
    /** Returns this host. */
    HostId self();

    /** Returns the nodes that can act, in the same order on every host. */
    List<HostId> ready();

    /** Returns a node's name for messages. */
    String name(HostId node);

    /** Registers a listener for changes to {@link #ready}. It must not block. */
    Subscription watch(Runnable changed);

    /** Returns whether this host is the first ready node. */
    default boolean isFirst() {
        return ready().indexOf(self()) == 0;
    }

    /** Returns the rule for a {@link FileRunStore}: the only node is this host, which needs no quorum. */
    static ActingNode thisHost(HostId self) {
        return new ActingNode() {
            @Override
            public HostId self() {
                return self;
            }

            @Override
            public List<HostId> ready() {
                return List.of(self);
            }

            @Override
            public String name(HostId node) {
                return "this host";
            }

            @Override
            public Subscription watch(Runnable changed) {
                return () -> {};
            }
        };
    }
}
