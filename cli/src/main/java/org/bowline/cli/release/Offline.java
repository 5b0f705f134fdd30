package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.ExitCode;
import org.bowline.cli.OfflineCommand;
import org.bowline.cli.backup.ReadBackup;
import org.bowline.cli.pack.Pack;

/**
 * The commands that build releases and bundles, and read backups. They run in the client, and only {@code deploy} needs
 * an agent.
 */
public final class Offline {
    private Offline() {}

    /**
     * Runs a command.
     *
     * @param words the command name and its arguments
     * @param agent the agent selected by {@code --base} or {@code --host}
     * @return the exit code
     */
    public static int run(List<String> words, PrintStream out, PrintStream err, AgentCommands agent) {
        String name = words.isEmpty() ? "" : words.get(0);
        List<String> arguments = words.subList(Math.min(1, words.size()), words.size());
        OfflineCommand command = switch (name) {
            case "backup" -> new ReadBackup();
            case "keygen" -> new Keygen();
            case "release" -> new BuildRelease();
            case "sign" -> new SignRelease();
            case "deploy" -> new DeployRelease(agent);
            case "pack" -> new Pack(err, System.getenv());
            case "show", "inspect" -> new ShowRelease();
            default -> null;
        };
        if (command == null) {
            err.println("bowline: unknown offline command \"" + name + "\"");
            return ExitCode.USAGE;
        }
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(command.help());
            return 0;
        }
        try {
            command.run(new CommandLine(name, arguments), out);
            return 0;
        } catch (CliException e) {
            return e.report(err);
        } catch (IOException e) {
            err.println("bowline: " + e);
            return ExitCode.INTERNAL;
        }
    }
}
