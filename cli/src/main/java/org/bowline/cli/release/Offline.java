package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.OptionalInt;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.ExitCode;
import org.bowline.cli.OfflineCommand;
import org.bowline.cli.backup.ReadBackup;
import org.bowline.cli.pack.Pack;
import org.jspecify.annotations.Nullable;

/**
 * The commands that build releases and bundles, and read backups. They run in the client, because the publisher's key
 * is stored on the client's machine. Only {@code deploy} needs an agent.
 */
public final class Offline {
    private Offline() {}

    /**
     * Runs a command if it is one of these. Any other one loads no library, because the launcher omits them.
     *
     * @param words the command name and its arguments
     * @param agent the agent selected by {@code --base} or {@code --host}
     * @return the exit code, or empty if the command is for the agent
     */
    public static OptionalInt run(List<String> words, PrintStream out, PrintStream err, AgentCommands agent) {
        // "help backup" lists the agent's commands for backups.
        boolean help = words.size() == 2
                && words.get(0).equals("help")
                && !words.get(1).equals("backup");
        List<String> line = help ? List.of(words.get(1), "--help") : words;
        OfflineCommand command = find(line, err, agent);
        return command == null ? OptionalInt.empty() : OptionalInt.of(execute(command, line, out, err));
    }

    private static @Nullable OfflineCommand find(List<String> words, PrintStream err, AgentCommands agent) {
        return switch (words.isEmpty() ? "" : words.get(0)) {
            case "backup" -> words.size() == 1 || readsBackupFile(words.get(1)) ? new ReadBackup() : null;
            case "keygen" -> new Keygen();
            case "release" -> new BuildRelease();
            case "sign" -> new SignRelease();
            case "deploy" -> new DeployRelease(agent);
            case "pack" -> new Pack(err, System.getenv());
            case "show", "inspect" -> new ShowRelease();
            default -> null;
        };
    }

    private static boolean readsBackupFile(String word) {
        return word.equals("verify") || word.equals("list") || word.equals("extract") || word.startsWith("-");
    }

    private static int execute(OfflineCommand command, List<String> words, PrintStream out, PrintStream err) {
        List<String> arguments = words.subList(1, words.size());
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(command.help());
            return 0;
        }
        try {
            command.run(new CommandLine(words.get(0), arguments), out);
            return 0;
        } catch (CliException e) {
            return e.report(err);
        } catch (IOException e) {
            err.println("bowline: " + e);
            return ExitCode.INTERNAL;
        }
    }
}
