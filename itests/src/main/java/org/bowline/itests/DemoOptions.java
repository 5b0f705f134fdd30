package org.bowline.itests;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The command-line options of the demo.
 *
 * @param home the installation directory
 * @param hosts the number of linked hosts, including the leader
 * @param unlinked the number of additional standalone hosts
 * @param content the file to upload; if empty, the largest file in the installation directory
 * @param cluster whether to create a cluster too
 * @param kubernetes whether to run the Kubernetes demo instead
 * @param json the file to write the agents' addresses to, for scripts
 * @param help whether to print the usage and exit
 */
record DemoOptions(
        Path home,
        int hosts,
        int unlinked,
        Optional<Path> content,
        boolean cluster,
        boolean kubernetes,
        Optional<Path> json,
        boolean help) {
    static final String USAGE = """
            Usage: ./bowline-demo [--hosts N] [--unlinked N] [--content FILE] [--cluster] [--json FILE]
                   ./bowline-demo --kubernetes [--json FILE]
            Starts a leader and followers on loopback, links them, uploads a file and waits until
            every host has it. The agents keep running until Ctrl-C.

              --hosts N       number of linked hosts, including the leader (default 3)
              --unlinked N    number of additional standalone hosts (default 0)
              --content FILE  file to upload (default: the largest file in the installation directory)
              --cluster       also create a cluster that serves a page on each host, add a host, lose one,
                              and delete it (needs Linux and port 8080)
              --kubernetes    instead create a Kubernetes cluster on four hosts in namespaces, install a Helm
                              chart, and cut the power of one host (needs x86-64 Linux, root and 6 GB of memory)
              --json FILE     write {"agents": [{"name", "url", "token", "pid", "base"}]} when finished;
                              with --kubernetes also "page" and "kubeconfig"\
            """;

    private static final int MAX_HOSTS = 40;

    static DemoOptions parse(String[] args) {
        int hosts = 3;
        int unlinked = 0;
        Optional<Path> content = Optional.empty();
        boolean cluster = false;
        boolean kubernetes = false;
        Optional<Path> json = Optional.empty();
        boolean help = false;
        for (int i = 0; i < args.length; i++) {
            switch (args[i]) {
                case "--hosts" -> hosts = number(args, ++i, 1);
                case "--unlinked" -> unlinked = number(args, ++i, 0);
                case "--content" -> content = Optional.of(Path.of(value(args, ++i)));
                case "--cluster" -> cluster = true;
                case "--kubernetes" -> kubernetes = true;
                case "--json" -> json = Optional.of(Path.of(value(args, ++i)));
                case "-h", "--help" -> help = true;
                default -> throw new IllegalArgumentException("unknown option " + args[i]);
            }
        }
        if (content.isPresent() && !Files.isRegularFile(content.get())) {
            throw new IllegalArgumentException("no such file: " + content.get());
        }
        if (cluster && hosts < 3) {
            throw new IllegalArgumentException("--cluster needs three hosts");
        }
        if (kubernetes
                && Stream.of(args).anyMatch(Set.of("--hosts", "--unlinked", "--content", "--cluster")::contains)) {
            throw new IllegalArgumentException("--kubernetes can be combined only with --json");
        }
        if (kubernetes && !System.getProperty("user.name").equals("root")) {
            throw new IllegalArgumentException("--kubernetes needs root; run sudo ./bowline-demo --kubernetes");
        }
        return new DemoOptions(
                Path.of(System.getProperty("bowline.home")), hosts, unlinked, content, cluster, kubernetes, json, help);
    }

    private static int number(String[] args, int at, int min) {
        String text = value(args, at);
        int number = text.matches("\\d{1,3}") ? Integer.parseInt(text) : -1;
        if (number < min || number > MAX_HOSTS) {
            throw new IllegalArgumentException(args[at - 1] + " " + text + ": expected " + min + " to " + MAX_HOSTS);
        }
        return number;
    }

    private static String value(String[] args, int at) {
        if (at >= args.length) {
            throw new IllegalArgumentException(args[at - 1] + " needs a value");
        }
        return args[at];
    }
}
