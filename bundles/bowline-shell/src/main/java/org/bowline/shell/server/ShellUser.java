package org.bowline.shell.server;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.security.Principal;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.List;
import java.util.Set;
import javax.security.auth.Subject;
import jdk.net.ExtendedSocketOptions;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.apache.karaf.jaas.boot.principal.UserPrincipal;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.audit.AuditEvent;
import org.bowline.spi.shell.ServiceLookup;

/**
 * Who uses the shell, always as an admin. Whoever may open the socket owns the agent's files, and need not sign in.
 *
 * @param name as the actor of changes
 * @param description begins a sentence of the audit log
 * @param remote whether the client is on another machine
 * @param services where the audit log is found
 */
record ShellUser(String name, String description, boolean remote, ServiceLookup services) {
    private static final String NAME = "local";
    private static final Set<Principal> ADMIN = Set.of(
            new UserPrincipal(NAME),
            new RolePrincipal("admin"),
            new RolePrincipal("manager"),
            new RolePrincipal("viewer"),
            new RolePrincipal("systembundles"));

    static ShellUser at(SocketChannel socket, ServiceLookup services) throws IOException {
        String user = socket.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
        return new ShellUser(NAME, "The machine's user " + user, false, services);
    }

    /** Does something as the admin; threads that start inside inherit that. */
    static <T> T asAdmin(PrivilegedExceptionAction<T> action) throws IOException {
        try {
            return Subject.doAs(new Subject(true, ADMIN, Set.of(), Set.of()), action);
        } catch (PrivilegedActionException e) {
            throw new IOException("the shell session could not be opened", e.getCause());
        }
    }

    /** Records a line that is run without a session, by the commands that it names. */
    void recordRun(List<String> commands) {
        String names = commands.isEmpty() ? "a line without a command" : String.join(", ", commands);
        record("shell.run", String.join(" ", commands), "runs " + names);
    }

    /** Records that a client on another machine wanted more than one of Bowline's commands. */
    void recordRefusal() {
        services.record(AuditEvent.refused(
                new Actor(name, "shell"),
                "shell.run",
                "",
                Refusal.FORBIDDEN.code(),
                description + " may run only Bowline's commands."));
    }

    /** @param what continues the sentence that {@link #description} begins */
    void record(String action, String subject, String what) {
        services.record(AuditEvent.done(new Actor(name, "shell"), action, subject, description + " " + what + "."));
    }
}
