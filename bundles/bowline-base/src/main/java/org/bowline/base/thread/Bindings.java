package org.bowline.base.thread;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Orders the calls to the bind and unbind methods of one dynamic reference with multiple cardinality.
 *
 * <p>While Felix SCR activates a component, it binds the existing services without excluding the events of other
 * threads (see {@code DependencyManager.bindDependency} in versions 2.2.6 to 2.2.18). It can therefore bind a service
 * twice, or after it has unbound it. A whiteboard would then keep the service of a replaced module, whose classes no
 * longer load.
 *
 * <p>Thread-safe. The actions run on the caller's thread, without a lock.
 */
public final class Bindings {
    private final Map<Object, State> states = Collections.synchronizedMap(new WeakHashMap<>());

    private sealed interface State {}

    private record Adding() implements State {}

    private record Added(Runnable remove) implements State {}

    private record Unbound() implements State {}

    /**
     * Adds a service, unless it has been bound or unbound before.
     *
     * @param reference the service's {@code ServiceReference}, which is never reused
     * @param remove runs once, when the service has been both added and unbound, even if adding it failed
     */
    public void bind(Object reference, Runnable add, Runnable remove) {
        if (states.putIfAbsent(reference, new Adding()) != null) {
            return;
        }
        try {
            add.run();
        } finally {
            if (!states.replace(reference, new Adding(), new Added(remove))) {
                remove.run();
            }
        }
    }

    /** Removes a service. If another thread is still adding it, that thread removes it afterwards. */
    public void unbind(Object reference) {
        if (states.put(reference, new Unbound()) instanceof Added added) {
            added.remove().run();
        }
    }
}
