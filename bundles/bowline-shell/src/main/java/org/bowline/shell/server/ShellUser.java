package org.bowline.shell.server;

import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.nio.channels.SocketChannel;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import javax.security.auth.Subject;
import jdk.net.ExtendedSocketOptions;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.apache.karaf.jaas.boot.principal.UserPrincipal;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ServiceLookup;
import org.jspecify.annotations.Nullable;

/**
 * The user of a shell session. A local user owns the agent's files, so has admin rights without signing in.
 *
 * @param name the actor name that is recorded with changes
 * @param account the account id of a remote user; empty for a local one
 * @param description describes the user at the start of each audit log message
 * @param remote whether the client is on another machine
 * @param role what the user is allowed to do
 * @param onForbidden called when the user is not allowed to run a command
 * @param services used to find the audit log
 */
record ShellUser(
        String name,
        String account,
        String description,
        boolean remote,
        Role role,
        Consumer<RefusedException> onForbidden,
        ServiceLookup services) {
    private static final String NAME = "local";
    private static final Set<Principal> ADMIN_ROLES = Set.of(
            new UserPrincipal(NAME),
            new RolePrincipal("admin"),
            new RolePrincipal("manager"),
            new RolePrincipal("viewer"),
            new RolePrincipal("systembundles"));
    private static final Subject ADMIN = new Subject(true, ADMIN_ROLES, Set.of(), Set.of());

    static ShellUser at(SocketChannel socket, ServiceLookup services) throws IOException {
        String user = socket.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
        return new ShellUser(NAME, "", "The system user " + user, false, Role.ADMIN, refusal -> {}, services);
    }

    /**
     * Runs an action with Karaf's admin roles, and throws what the action throws. A Karaf session that the action
     * creates runs its commands with these roles. Karaf's registry, however, hides commands according to the roles of
     * the calling thread, and new threads have none. Bowline's commands ignore these roles and check {@link #role}.
     */
    @SuppressWarnings("unchecked") // the cause is X or an unchecked exception, and both pass the erased cast
    static <T extends @Nullable Object, X extends Exception> T asAdmin(CallableOp<T, X> action) throws X {
        try {
            return Subject.callAs(ADMIN, action::call);
        } catch (CompletionException e) {
            throw (X) Objects.requireNonNull(e.getCause());
        }
    }

    /** Audits a non-interactive command line. Records only the command names, never the arguments. */
    void recordRun(List<String> commands) {
        String names = commands.isEmpty() ? "an unknown command" : String.join(", ", commands);
        record("shell.run", String.join(" ", commands), "ran " + names);
    }

    /** @param what the rest of the sentence that begins with {@link #description} */
    void record(String action, String subject, String what) {
        services.record(AuditEvent.done(new Actor(name, "shell"), action, subject, description + " " + what + "."));
    }
}
