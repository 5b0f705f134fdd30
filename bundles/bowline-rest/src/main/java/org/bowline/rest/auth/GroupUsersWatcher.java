package org.bowline.rest.auth;

import java.io.IOException;
import java.time.Duration;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.base.thread.ReconcileLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this host's copy of the group's users up to date. Owns one thread, {@code bowline-users}. */
@Component(service = {})
public final class GroupUsersWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(GroupUsersWatcher.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final Group group;
    private final AccessControl access;
    private final SignInAudit records;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-users", this::follow);
    private Subscription watch = () -> {};

    @Activate // wiring only
    public GroupUsersWatcher(@Reference Group group, @Reference AccessControl access, @Reference SignInAudit records) {
        this.group = group;
        this.access = access;
        this.records = records;
    }

    @Activate
    void start() {
        access.groupUsers.use(group);
        watch = group.watch(loop::wake);
        loop.start();
    }

    @Deactivate
    void stop() {
        watch.close();
        access.groupUsers.use(null);
        loop.close();
    }

    private Duration follow() {
        try {
            for (String name : access.users.followGroup()) {
                String detail = "This site admin was retained because this host has no other admin";
                records.record(AuditEvent.done(Actor.SYSTEM, "user.keep", name, detail));
            }
            return ReconcileLoop.IDLE;
        } catch (IOException e) {
            LOG.warn("Cannot save the site's users; retrying in {} s: {}", RETRY_DELAY.toSeconds(), e.toString());
            return RETRY_DELAY;
        }
    }
}
