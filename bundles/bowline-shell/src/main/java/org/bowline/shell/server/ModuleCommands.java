package org.bowline.shell.server;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.karaf.shell.api.console.Command;
import org.apache.karaf.shell.api.console.Registry;
import org.apache.karaf.shell.api.console.Session;
import org.bowline.api.ConditionWait;
import org.bowline.api.StartupProblem;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ServiceLookup;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/**
 * The commands that modules and plug-ins have registered with Karaf.
 *
 * @param startupDeadline the {@code nanoTime} at which to stop waiting for missing commands
 */
record ModuleCommands(Registry registry, ServiceLookup services, long startupDeadline) {
    private static final Pattern SCOPED = Pattern.compile("[\\w-]+:[\\w-]+");

    /** Whether the word has the form {@code scope:name} but no such command is registered. */
    boolean isMissing(String word) {
        return SCOPED.matcher(word).matches() && named(word).isEmpty();
    }

    /** Waits for a missing command during startup, because Karaf registers some commands after the socket opens. */
    void await(String word) throws InterruptedException {
        ConditionWait.until(
                changed -> () -> {}, () -> !isMissing(word), Duration.ofNanos(startupDeadline - System.nanoTime()));
    }

    /**
     * Returns the named command if it is available to remote clients. Karaf's own commands are never available
     * remotely, because they can call any method and read any file.
     */
    Optional<Command> findRemote(String word) {
        List<Command> commands = named(word);
        return commands.stream().allMatch(ModuleCommands::isBowlineCommand)
                ? commands.stream().findFirst()
                : Optional.empty();
    }

    private List<Command> named(String word) {
        return registry.getCommands().stream()
                .filter(command -> word.equals(command.getScope() + ":" + command.getName()))
                .toList();
    }

    /** Whether the command belongs to Bowline or a plug-in, rather than to Karaf. */
    static boolean isBowlineCommand(Command command) {
        return requiredRole(command).isPresent();
    }

    /** Returns the role required by a Bowline or plug-in command, or empty for any other command. */
    static Optional<Role> requiredRole(Command command) {
        try {
            // Karaf does not export the class that wraps an action, so this needs reflection.
            return command.getClass().getMethod("getActionClass").invoke(command) instanceof Class<?> action
                            && BowlineCommand.class.isAssignableFrom(action)
                    ? Optional.of(BowlineCommand.requiredRole(action))
                    : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.empty(); // not an action, for example a gogo command
        }
    }

    /** Whether commands may be missing because a module is stopped or being replaced. */
    private boolean isIncomplete() {
        boolean stopped = Stream.of(services.bundles().getBundles())
                .anyMatch(bundle -> bundle.getState() != Bundle.ACTIVE
                        && bundle.getHeaders("").get("Karaf-Commands") != null);
        return stopped || StartupProblem.isUpdating(services.installer());
    }

    /** Makes the session report an unknown command as unavailable if its module may be stopped or being updated. */
    void explainMissing(Session session) {
        // gogo calls the function "default" when a command is unknown. A variable whose name starts with # is
        // re-evaluated on every use.
        session.put("#default", (Function) (shell, none) -> isIncomplete() ? (Function) this::refuse : null);
    }

    private @Nullable Object refuse(CommandSession shell, List<Object> words) {
        missing(String.valueOf(words.get(0))).report();
        return null;
    }

    /** Returns the outcome for a command that is not registered. */
    CommandOutcome missing(String name) {
        return isIncomplete()
                ? CommandOutcome.of(StartupProblem.refusal(services.installer(), "The module that provides " + name))
                : CommandOutcome.notFound("Command not found: " + name);
    }
}
