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
            Usage: bowline [--base DIR]                    Open the agent's shell
                   bowline [--base DIR] COMMAND [ARG...]   Run one command
                   ... | bowline [--base DIR]              Run commands from standard input
                   bowline --host HOST COMMAND [ARG...]    Run one command on another machine
                   bowline login NAME [ADDRESS]            Save an API token for --host NAME
                   bowline completion bash|zsh             Print a script for Tab completion

              --base DIR    The agent's base directory (default: $BOWLINE_BASE, or the installation
                            directory)
              --host HOST   A name saved by bowline login, or an address with a token in $BOWLINE_TOKEN.
                            The token's role determines which commands you can run.
              --help        Show this help
              --version     Show the version
              --            Treat the remaining arguments as the command

            Everyday commands:
              status           Summarise the site
              host list        List the linked hosts
              link token       Show a token for linking another host, which then runs "link join"
              content add      Upload a file to all hosts
              cluster create   Create a cluster from linked hosts
              cluster status   Show the cluster's nodes
              app install      Install an application
              app list         List the applications
              app logs         Print an application's log
              volume list      List the volumes and their copies
              volume restore   Restore volumes from a snapshot
              backup create    Write a backup of the whole site

            Run "bowline help" to list all of the agent's commands, or "bowline app" for one topic.
            Every command accepts --help. "app list" and "app:list" are the same command.
            A single argument is run as a whole command line: bowline 'host:list | grep worker'
            To send a local file that the agent cannot read, write its name as @FILE.

            Commands for Kubernetes:
              pack      Build a site package, an application package or a Kubernetes bundle (needs no agent)
              backup    Verify a backup, or extract files from its volumes (needs no agent)
              kubectl   Run kubectl as the cluster's administrator (as root, on a control-plane node)
              helm      Run Helm in the same way

            Commands for releases (only deploy needs an agent):
              keygen    Generate a publisher's key pair
              release   Build an unsigned release
              sign      Sign a release, a package, a Kubernetes bundle or a provider
              show      Show and verify any of these files, or the receipts of sites
              deploy    Build, sign, upload and roll out a release

            Exit codes: 0 success, 1 internal error, 2 usage error, 3 not allowed, 4 not found,
              5 precondition failed, 6 invalid or expired token, 7 agent or host unreachable,
              8 timeout, 9 partial success, 127 unknown command, 130 interrupted.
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
        return new Arguments(
                false, false, baseDirectory(base), host, List.of(args).subList(at, args.length));
    }

    private static Path baseDirectory(@Nullable String option) {
        String named = option != null ? option : System.getenv("BOWLINE_BASE");
        if (named == null || named.isEmpty()) {
            named = System.getProperty("bowline.home", ".");
        }
        return Path.of(named).toAbsolutePath().normalize();
    }
}
