package org.bowline.cli;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parsed command line.
 *
 * @param help whether {@code --help} was given
 * @param version whether {@code --version} was given
 * @param base the agent's base directory
 * @param host the name or address of a remote agent; empty for the agent in {@code base}
 * @param command the command and its arguments; empty for an interactive session
 */
record Arguments(boolean help, boolean version, Path base, String host, List<String> command) {
    static final String HELP = """
            Usage: bowline [--base DIR]                    opens the agent's shell
                   bowline [--base DIR] COMMAND [ARG...]   runs one command there
                   ... | bowline [--base DIR]              runs what is piped in
                   bowline --host HOST COMMAND [ARG...]    runs one command on another machine
                   bowline login NAME [ADDRESS]            asks for an API token, and saves it for --host NAME

              --base DIR    the agent's folder (default: $BOWLINE_BASE, else this product's folder)
              --host HOST   a name from bowline login; or an address, with a token in $BOWLINE_TOKEN
              --help        shows this
              --version     shows the version
              --            what follows is the command

            One word alone is taken as a whole line: bowline 'link:hosts | grep worker'
            "bowline help" lists the commands, and each has --help. To send a file of this machine
            that the agent cannot read, write it as @FILE.
            Without an agent: bowline keygen, bundle, sign, show make and show releases of its
            code. bowline deploy bundles, signs, adds and applies one. Each has --help.

            Exit codes: 0 ok, 1 internal, 2 usage, 3 not allowed, 4 not found, 5 precondition,
            6 token bad or expired, 7 agent or peer unreachable, 8 timeout, 9 partly done,
            127 no such command, 130 interrupted.
            """;

    /** @throws IllegalArgumentException if the command line is invalid; the message gives the reason */
    static Arguments of(String[] args) {
        String base = null;
        String host = "";
        int at = 0;
        while (at < args.length && args[at].startsWith("-")) {
            String option = args[at++];
            if (option.equals("--")) {
                break;
            } else if (option.equals("--help") || option.equals("-h")) {
                return new Arguments(true, false, baseDirectory(base), host, List.of());
            } else if (option.equals("--version")) {
                return new Arguments(false, true, baseDirectory(base), host, List.of());
            } else if (option.equals("--base") && at < args.length) {
                base = args[at++];
            } else if (option.startsWith("--base=")) {
                base = option.substring("--base=".length());
            } else if (option.equals("--host") && at < args.length && !args[at].isEmpty()) {
                host = args[at++];
            } else if (option.startsWith("--host=") && !option.endsWith("=")) {
                host = option.substring("--host=".length());
            } else if (option.equals("--host") || option.equals("--host=")) {
                throw new IllegalArgumentException("--host needs a name or an address");
            } else {
                throw new IllegalArgumentException(
                        option.equals("--base") ? "--base needs a directory" : "unknown option " + option);
            }
        }
        return new Arguments(false, false, baseDirectory(base), host, List.of(args).subList(at, args.length));
    }

    private static Path baseDirectory(@Nullable String option) {
        String named = option != null ? option : System.getenv("BOWLINE_BASE");
        if (named == null || named.isEmpty()) {
            named = System.getProperty("bowline.home", ".");
        }
        return Path.of(named).toAbsolutePath().normalize();
    }
}
