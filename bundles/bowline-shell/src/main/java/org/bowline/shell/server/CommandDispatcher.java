package org.bowline.shell.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.karaf.shell.api.console.Command;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.CommandException;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/**
 * Runs Bowline's commands in a Karaf session. It accepts {@code app list} for {@code app:list}, answers {@code --help},
 * and suggests corrections. Karaf has no hook for these, but gogo prefers a session's variable to a command of the same
 * name.
 */
record CommandDispatcher(Session session, ModuleCommands commands, ClientSession client) {
    /** Binds the names that are known now. Karaf itself runs commands that are registered later in the session. */
    void bind() {
        bind("help", help());
        bind("*:" + ModuleCommands.STATUS, this::status);
        commands.names().forEach(name -> bind(name, function(name)));
        commands.scopes().forEach(scope -> bind("*:" + scope, function(scope)));
        bind("default", this::refuse); // gogo calls it for an unknown command
    }

    private void bind(String name, Function function) {
        session.put(name, (Function) (shell, arguments) -> ShellUser.asAdmin(() -> function.execute(shell, arguments)));
    }

    /** In a subshell, {@code status} keeps meaning that subshell's command. */
    private @Nullable Object status(CommandSession shell, List<Object> arguments) throws Exception {
        String ofSubShell = session.get(Session.SUBSHELL) + ":" + ModuleCommands.STATUS;
        return run(shell, commands.find(ofSubShell).isPresent() ? ofSubShell : ModuleCommands.STATUS, arguments);
    }

    private Function function(String word) {
        return (shell, arguments) -> run(shell, word, arguments);
    }

    /** Runs a Bowline command, or describes it. Never runs one of Karaf's commands for a remote client. */
    @Nullable
    Object run(CommandSession shell, String word, List<Object> arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(word));
        arguments.forEach(argument -> words.add(String.valueOf(argument)));
        List<String> joined = commands.join(words);
        String name = joined.get(0);
        if (name.equals("help")) {
            return help().execute(shell, arguments);
        }
        if (commands.scopes().contains(name)) {
            return arguments.isEmpty() && client instanceof InteractiveSession
                    ? enterSubShell(name)
                    : help().execute(shell, List.of(name));
        }
        Command command = commands.find(name).orElseThrow(() -> new MissingCommandException(commands.missing(joined)));
        if (joined.contains("--help")) {
            return help().execute(shell, List.of(name));
        }
        int consumed = words.size() - joined.size();
        try {
            return command.execute(session, new ArrayList<>(arguments.subList(consumed, arguments.size())));
        } catch (CommandException e) {
            throw explainOptions(command, joined, e);
        }
    }

    private @Nullable Object enterSubShell(String scope) throws Exception {
        Command subShell = session.getRegistry().getCommand(Session.SCOPE_GLOBAL, scope);
        if (subShell == null) {
            throw new MissingCommandException(commands.missing(List.of(scope)));
        }
        return subShell.execute(session, List.of());
    }

    /** Replaces the errors with which Karaf and {@code LateOptions} reject an unknown option. */
    private static CommandException explainOptions(Command command, List<String> words, CommandException error) {
        List<String> known = ModuleCommands.syntax(command).optionNames();
        Optional<String> unknown = words.stream()
                .filter(word -> word.startsWith("-"))
                .map(word -> word.split("=", 2)[0])
                .filter(option -> !known.contains(option))
                .filter(option -> String.valueOf(error.getMessage()).startsWith("Undefined option: " + option))
                .findFirst();
        if (unknown.isEmpty()) {
            return error;
        }
        List<String> similar = Suggestions.options(unknown.get(), known);
        String fix = similar.isEmpty()
                ? "Run \"bowline " + words.get(0) + " --help\" to list its options."
                : "Did you mean " + String.join(" or ", similar) + "?";
        return new UsageException(words.get(0) + " has no option " + unknown.get() + ". " + fix);
    }

    private @Nullable Object refuse(CommandSession shell, List<Object> words) throws MissingCommandException {
        throw new MissingCommandException(
                commands.missing(words.stream().map(String::valueOf).toList()));
    }

    private ShellHelp help() {
        return new ShellHelp(session, commands, client);
    }
}
