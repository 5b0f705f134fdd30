package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.itests.netns.VirtualNetwork;

/**
 * Runs the cases given on the command line (see {@link Options#USAGE}), and prints the result of each run and the
 * median.
 */
public final class Benchmark {
    private static final int FIRST_ADDRESS = 10;

    private Benchmark() {}

    /** Must run in the namespaces created by {@code itests/benchmark}. Removing them also removes the network. */
    public static void main(String[] args) throws IOException {
        if (List.of(args).contains("--help")) {
            System.out.println(Options.USAGE);
            return;
        }
        List<Options> cases;
        try {
            cases = new ArrayList<>(Options.parse(List.of(args)));
        } catch (IllegalArgumentException e) {
            System.err.println("benchmark: " + e.getMessage() + "; see --help");
            System.exit(2);
            return;
        }
        VirtualNetwork network = new VirtualNetwork();
        if (!network.hasNetem()) {
            List<Options> skipped = cases.stream().filter(Options::isImpaired).toList();
            skipped.forEach(options -> System.out.println(options + ": skipped, this kernel has no netem"));
            cases.removeAll(skipped);
        }
        run(cases, network, Path.of(System.getProperty("bowline.folder")));
    }

    private static void run(List<Options> cases, VirtualNetwork network, Path folder) throws IOException {
        int address = FIRST_ADDRESS;
        int next = 0;
        while (next < cases.size()) {
            Options first = cases.get(next);
            List<VirtualNetwork.Host> links = new ArrayList<>();
            while (links.size() <= first.followers()) {
                links.add(network.host(address++));
            }
            Path own = Files.createDirectories(folder.resolve("group-" + next));
            System.out.println("Starting " + links.size() + " agents of " + first.text("home") + " in " + own);
            try (MeasuredGroup group = new MeasuredGroup(first, own)) {
                group.start(links);
                Cases runner = new Cases(group, own);
                runner.warmUp(first);
                while (next < cases.size() && cases.get(next).group().equals(first.group())) {
                    repeat(runner, cases.get(next++));
                }
            }
        }
    }

    private static void repeat(Cases runner, Options options) throws IOException {
        System.out.println("\n" + options);
        List<Figures> runs = new ArrayList<>();
        while (runs.size() < (int) options.number("runs")) {
            Figures figures = runner.run(options);
            if (runs.isEmpty()) {
                System.out.println("        " + figures.header());
            }
            runs.add(figures);
            System.out.printf("run %-4d%s%n", runs.size(), figures);
        }
        System.out.println("median  " + Figures.median(runs));
    }
}
