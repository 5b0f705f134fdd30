package org.bowline.content.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.ContentUser.Needs;
import org.bowline.base.thread.Bindings;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Tracks the registered {@link ContentUser} services (the OSGi whiteboard pattern). Thread-safe. */
@Component(immediate = true, service = ContentUsers.class)
public final class ContentUsers {
    private final Bindings bindings = new Bindings();

    /** Keyed by class name, which stays the same when a module is updated. */
    private final Map<String, ContentUser> users = new HashMap<>();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindUser(ServiceReference<ContentUser> reference, ContentUser user) {
        bindings.bind(reference, () -> addUser(user), () -> removeUser(user));
    }

    void unbindUser(ServiceReference<ContentUser> reference) {
        bindings.unbind(reference);
    }

    public synchronized void addUser(ContentUser user) {
        users.put(user.getClass().getName(), user);
    }

    /**
     * Unregisters a user but remembers what it last needed, because a cluster keeps running while its module is being
     * replaced.
     */
    public synchronized void removeUser(ContentUser user) {
        Needs last = user.needs();
        users.replace(user.getClass().getName(), user, () -> last);
    }

    /** Returns the content that each module needs. */
    public synchronized List<Needs> needs() {
        return users.values().stream().map(ContentUser::needs).toList();
    }
}
