package org.bowline.shell.server;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.console.Command;
import org.apache.karaf.shell.api.console.Registry;
import org.bowline.api.ConditionWait;
import org.bowline.api.StartupProblem;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.ServiceLookup;
import org.bowline.spi.shell.TerminalSanitizer;
import org.osgi.framework.Bundle;

/**
 * The commands that modules and plug-ins have registered with Karaf.
 *
 * @param startupDeadline the {@code nanoTime} at which to stop waiting for missing commands
 */
record ModuleCommands(Registry registry, ServiceLookup services, long startupDeadline) {
    /** The only command without a scope. Karaf would resolve it to the first of many commands with this name. */
    static final String STATUS = "status";

    private static final Pattern SCOPED = Pattern.compile("[\\w-]+:[\\w-]+");
    private static final Pattern VERB = Pattern.compile("\\w[\\w-]*");

    /** The commands that the client runs without the agent. They are only suggested here. */
    private static final List<String> CLIENT_COMMANDS =
            List.of("completion", "deploy", "helm", "keygen", "kubectl", "login", "pack", "release", "show", "sign");

    /** Returns the names of all Bowline and plug-in commands, in the form {@code scope:name}. */
    List<String> names() {
        return bowlineCommands()
                .map(command -> command.getScope() + ":" + command.getName())
                .toList();
    }

    /** Returns the scopes of those commands, and the scopes of built-in modules that are not running. */
    Set<String> scopes() {
        return Stream.concat(ShellHelp.builtInScopes(), bowlineCommands().map(Command::getScope))
                .collect(Collectors.toSet());
    }

    private Stream<Command> bowlineCommands() {
        return registry.getCommands().stream().filter(ModuleCommands::isBowlineCommand);
    }

    /**
     * Turns {@code app list} into {@code app:list}, and {@code status} into {@code site:status}. Keeps the arguments,
     * and returns any other command line as is.
     */
    List<String> join(List<String> words) {
        if (!words.isEmpty() && words.get(0).equals(STATUS)) {
            return Stream.concat(Stream.of("site:status"), words.stream().skip(1))
                    .toList();
        }
        if (words.size() < 2 || !VERB.matcher(words.get(1)).matches() || !scopes().contains(words.get(0))) {
            return words;
        }
        return Stream.concat(
                        Stream.of(words.get(0) + ":" + words.get(1)),
                        words.stream().skip(2))
                .toList();
    }

    /** Whether the word has the form {@code scope:name} but no such command is registered. */
    boolean isMissing(String word) {
        return SCOPED.matcher(word).matches() && named(word).isEmpty();
    }

    /** Whether the word is neither part of a script nor the name of any command, including those of Karaf. */
    boolean isUnknownWord(String word) {
        return VERB.matcher(word).matches()
                && registry.getCommands().stream()
                        .noneMatch(command -> command.getName().equals(word));
    }

    /**
     * Waits for a missing command during startup, because Karaf registers some commands after the socket opens.
     *
     * @param abandoned ends the wait early; it is polled
     */
    void await(String word, BooleanSupplier abandoned) throws InterruptedException {
        ConditionWait.until(
                changed -> () -> {},
                () -> abandoned.getAsBoolean() || !isMissing(word),
                Duration.ofNanos(startupDeadline - System.nanoTime()));
    }

    /**
     * Returns the named Bowline or plug-in command. Only these are available to remote clients, because Karaf's own
     * commands can call any method and read any file.
     */
    Optional<Command> find(String word) {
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
        return action(command).map(BowlineCommand::requiredRole);
    }

    /** Returns the syntax of a Bowline or plug-in command. */
    static CommandSyntax syntax(Command command) {
        return new CommandSyntax(action(command).orElseThrow());
    }

    private static Optional<Class<?>> action(Command command) {
        try {
            // Karaf does not export the class that wraps an action, so this needs reflection.
            return command.getClass().getMethod("getActionClass").invoke(command) instanceof Class<?> action
                            && BowlineCommand.class.isAssignableFrom(action)
                    ? Optional.of(action)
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

    /** Returns the outcome for a command line whose first word is not a registered command. */
    CommandOutcome missing(List<String> words) {
        String name = TerminalSanitizer.text(words.get(0));
        if (isIncomplete()) {
            return CommandOutcome.of(StartupProblem.refusal(services.installer(), "The module that provides " + name));
        }
        List<String> candidates = Stream.of(names(), CLIENT_COMMANDS, List.of(STATUS))
                .flatMap(List::stream)
                .toList();
        List<String> asOption = withOption(name);
        List<String> similar = asOption.isEmpty() ? Suggestions.commands(words, candidates) : asOption;
        String scope = name.split(":", 2)[0];
        String fix = similar.isEmpty()
                ? "Run \"bowline help%s\" to list the commands.".formatted(scopes().contains(scope) ? " " + scope : "")
                : "Did you mean:\n  bowline " + String.join("\n  bowline ", similar);
        return new CommandOutcome(CommandOutcome.NOT_FOUND, "Command not found: " + name + "\n" + fix);
    }

    /**
     * Finds the commands that have the verb of a name as an option, as {@code app:history} leads to {@code --history}.
     */
    private List<String> withOption(String name) {
        String[] parts = name.split(":", 2);
        String option = parts.length == 2 && !parts[1].equals("help") ? "--" + parts[1] : "";
        return bowlineCommands()
                .filter(command -> command.getScope().equals(parts[0]))
                .filter(command -> syntax(command).optionNames().contains(option))
                .map(command -> command.getScope() + ":" + command.getName() + " " + option)
                .sorted()
                .toList();
    }
}
