package org.bowline.itests.benchmark;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One benchmark case from the command line.
 *
 * @param name the name of the case
 * @param values all option values, keyed by name without the dashes
 */
record Options(String name, Map<String, String> values) {
    static final String USAGE = """
            Usage: itests/benchmark [OPTION...] CASE [OPTION...] [CASE [OPTION...]]...
            Runs packaged agents in network namespaces, as root. Options before the first case apply to all cases.
            For the Kubernetes benchmark, see itests/benchmark kubernetes --help.

              fanout          uploads to the leader until all hold it, beside a chain of plain TLS copies
              slow            one follower has a tenth of the rate; measures the others
              kill            one follower is killed when it has half; measures the others
              join            one follower is cut off until the others have half; measures the others
              update OLD NEW  bytes that one follower receives for NEW when it has OLD, beside rsync -z
              resume          bytes that one follower receives if it is killed at half (100 Mbit/s, 200 MiB)
              cpu             CPU time for 1 GiB to one follower, unshaped, beside a plain TLS copy
              presence        bytes a second that a follower sends and receives on its control connections,
                              at rest and while content syncs (10 Mbit/s, 24 MiB)

              files           uploads a folder of 10 KB files to two followers, unshaped, beside rsync --fsync
              pulls           20 pulls at once of a 1 GiB image from a follower's registry, beside nginx
              chunks          start time and memory with 400000 chunks, beside an empty store
              catalog         eight viewers read a page of 20000 items; must be the last case
              --count N       number of files (default 1000), chunks or catalog items
              --followers N   default 8; update, resume, cpu, pulls, chunks and catalog always have one
              --rate MBITS    bandwidth per link and direction; 0 is unshaped (default 25)
              --size MIB      size of the random content per run (default 48)
              --file FILE     uploads this file instead
              --which PLACE   the follower that is slow, killed or late: first (default), middle or last
                              in the ring of host ids that starts at the leader
              --runs N        default 3
              --rtt MS, --loss PERCENT   need netem in the kernel, and a rate
              --warm-up MIB   amount to sync on a new group before measuring (default 0)
              --home DIR      the installation directory (default: the one in itests/target/home)
              --transport tls|ssh, --congestion reno|bbr|...
              --keep          keeps the agents' directories and logs

            Consecutive cases share one group if followers, warm-up, home, transport and congestion are the same.
            x is the time from the start of the upload until all hold the content, divided by size / rate.
            The CPU reference is 1.5 times the CPU time of the TLS copy, plus three SHA-256 passes.""";

    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("followers", "8"),
            Map.entry("rate", "25"),
            Map.entry("size", "48"),
            Map.entry("count", "1000"),
            Map.entry("file", ""),
            Map.entry("which", "first"),
            Map.entry("runs", "3"),
            Map.entry("rtt", "0"),
            Map.entry("loss", "0"),
            Map.entry("warm-up", "0"),
            Map.entry("home", System.getProperty("bowline.home", "")),
            Map.entry("transport", "tls"),
            Map.entry("congestion", ""));

    /** The benchmark cases and the default options that each one overrides. */
    private static final Map<String, Map<String, String>> CASES = Map.ofEntries(
            Map.entry("chunks", Map.of("rate", "0", "count", "400000")),
            Map.entry("catalog", Map.of("rate", "0", "count", "20000")),
            Map.entry("fanout", Map.of()),
            Map.entry("slow", Map.of()),
            Map.entry("kill", Map.of()),
            Map.entry("join", Map.of()),
            Map.entry("update", Map.of("rate", "0")),
            Map.entry("resume", Map.of("rate", "100", "size", "200")),
            Map.entry("cpu", Map.of("rate", "0", "size", "1024")),
            Map.entry("pulls", Map.of("rate", "0", "size", "1024")),
            Map.entry("files", Map.of("rate", "0", "followers", "2")),
            Map.entry("presence", Map.of("rate", "10", "size", "24")));

    private static final Set<String> ONE_TO_ONE = Set.of("update", "resume", "cpu", "pulls", "chunks", "catalog");
    private static final Set<String> DISTURBED = Set.of("slow", "kill", "join");
    private static final List<String> PLACES = List.of("first", "middle", "last");

    /** @throws IllegalArgumentException if an argument is invalid; this is checked before any agent starts */
    static List<Options> parse(List<String> arguments) {
        List<Options> cases = new ArrayList<>();
        Map<String, String> common = new HashMap<>();
        Map<String, String> current = common;
        for (Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            String word = words.next();
            if (CASES.containsKey(word)) {
                current = new HashMap<>(DEFAULTS);
                current.putAll(CASES.get(word));
                current.putAll(common);
                if (word.equals("update")) {
                    current.put("old", value(word, words));
                    current.put("file", value(word, words));
                }
                cases.add(new Options(word, current));
            } else if (word.startsWith("--") && DEFAULTS.containsKey(word.substring(2))) {
                current.put(word.substring(2), value(word, words));
            } else if (!word.equals("--keep")) { // handled by the wrapper script
                throw new IllegalArgumentException("unknown case or option " + word);
            }
        }
        require(!cases.isEmpty(), "name at least one case");
        cases.forEach(Options::check);
        return cases;
    }

    private static String value(String word, Iterator<String> words) {
        require(words.hasNext(), word + " lacks a value");
        return words.next();
    }

    private void check() {
        for (String option : List.of("followers", "rate", "size", "count", "runs", "rtt", "loss", "warm-up")) {
            require(text(option).matches("\\d+(\\.\\d+)?"), "--" + option + " " + text(option) + " is not a number");
        }
        for (String option : List.of("old", "file")) {
            file(option).ifPresent(file -> require(Files.isRegularFile(file), "no such file: " + file));
        }
        require(Files.exists(Path.of(text("home"), "bin/bowline-agent")), "no product in --home " + text("home"));
        require(PLACES.contains(text("which")), "--which must be one of " + PLACES);
        require(
                number("runs") >= 1 && number("size") > 0 && number("count") >= 1,
                "--runs, --size and --count must not be 0");
        require(followers() >= (isDisturbed() ? 2 : 1), name + " needs more followers");
        require(number("rate") > 0 || !(isImpaired() || name.equals("slow")), name + " needs a rate here");
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    String text(String option) {
        return values.getOrDefault(option, "");
    }

    double number(String option) {
        return Double.parseDouble(text(option));
    }

    /** Converts an option in MiB to bytes. */
    long bytes(String option) {
        return (long) (number(option) * (1 << 20));
    }

    Optional<Path> file(String option) {
        return Optional.of(text(option)).filter(text -> !text.isEmpty()).map(Path::of);
    }

    int followers() {
        return ONE_TO_ONE.contains(name) ? 1 : (int) number("followers");
    }

    /** The zero-based index of the follower that is slow, killed or late. */
    int which() {
        return List.of(0, followers() / 2, followers() - 1).get(PLACES.indexOf(text("which")));
    }

    /** Whether packets are delayed or lost. */
    boolean isImpaired() {
        return number("rtt") > 0 || number("loss") > 0;
    }

    private boolean isDisturbed() {
        return DISTURBED.contains(name);
    }

    private String amount() {
        return Set.of("files", "chunks", "catalog").contains(name) ? "count " + text("count") : text("size") + " MiB";
    }

    /** The options that are fixed for the lifetime of a group. */
    List<Object> group() {
        return List.of(followers(), text("warm-up"), text("home"), text("transport"), text("congestion"));
    }

    @Override
    public String toString() {
        return name + (isDisturbed() ? " (" + text("which") + ")" : "") + ": 1 + " + followers() + " hosts, "
                + file("file").map(Path::toString).orElse(amount()) + ", "
                + (number("rate") > 0 ? text("rate") + " Mbit/s" : "unshaped")
                + (isImpaired() ? ", RTT " + text("rtt") + " ms, " + text("loss") + " % loss" : "");
    }
}
