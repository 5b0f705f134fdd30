package org.bowline.benchmarks;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Runs the benchmarks and prints each result relative to SHA-256, because this ratio is less machine-dependent than the
 * absolute time.
 */
public final class Ratios {
    private static final String REFERENCE = "sha256";

    private Ratios() {}

    /** @param args the JMH options; SHA-256 is always measured, even if the options select other benchmarks */
    public static void main(String[] args) throws CommandLineOptionException, RunnerException {
        CommandLineOptions given = new CommandLineOptions(args);
        OptionsBuilder options = new OptionsBuilder();
        options.parent(given)
                .shouldFailOnError(true)
                .include(given.getIncludes().isEmpty() ? "." : REFERENCE);
        Map<String, Double> speeds = new TreeMap<>();
        for (RunResult result : new Runner(options.build()).run()) {
            speeds.put(
                    result.getPrimaryResult().getLabel(),
                    result.getPrimaryResult().getScore());
        }
        System.out.println();
        speeds.forEach((name, speed) -> System.out.printf(
                Locale.ROOT,
                "%-8s %6.0f MiB/s, %5.2f times as long as SHA-256%n",
                name,
                speed,
                speeds.get(REFERENCE) / speed));
    }
}
