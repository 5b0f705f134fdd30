package org.bowline.testkit.safety;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The actions of one run. Those of a round overlap, and the site is repaired and checked after each round.
 *
 * @param seed decides which hosts and snapshots are chosen, and when an action interrupts the previous one
 */
public record ActionSchedule(long seed, List<List<SafetyAction>> rounds) {
    private static final int ROUND = 3; // actions

    public ActionSchedule {
        rounds = rounds.stream().map(List::copyOf).toList();
    }

    /** Returns a schedule that depends only on its arguments. */
    public static ActionSchedule random(long seed, int steps, List<SafetyAction> all) {
        List<SafetyAction> actions = new SplittableRandom(seed)
                .ints(steps, 0, all.size())
                .mapToObj(all::get)
                .toList();
        List<List<SafetyAction>> rounds = new ArrayList<>();
        for (int from = 0; from < steps; from += ROUND) {
            rounds.add(actions.subList(from, Math.min(from + ROUND, steps)));
        }
        return new ActionSchedule(seed, rounds);
    }

    /**
     * Returns a schedule in which every action follows the given one within a round, and precedes it across a repair.
     */
    public static ActionSchedule pairs(SafetyAction first, List<SafetyAction> all) {
        List<List<SafetyAction>> rounds = new ArrayList<>();
        for (SafetyAction second : all) {
            rounds.add(List.of(first, second));
        }
        rounds.add(List.of(first));
        return new ActionSchedule(first.name().hashCode(), rounds);
    }

    /** Reads the format of {@link #toString}, such as {@code 7:MOVE+KILL_AGENT,ETCD_RESTORE}. */
    public static ActionSchedule parse(String text) {
        String[] parts = text.split(":", 2);
        List<List<SafetyAction>> rounds = Stream.of(parts[1].split(","))
                .map(round ->
                        Stream.of(round.split("\\+")).map(SafetyAction::valueOf).toList())
                .toList();
        return new ActionSchedule(Long.parseLong(parts[0]), rounds);
    }

    /**
     * Returns the schedules that the system property {@code safety.schedules} selects. Its words are {@code pairs},
     * {@code pairs:ACTION}, a range of seeds with a number of steps such as {@code 1-10x15}, or a printed schedule.
     *
     * @param defaults used if the property is not set
     * @param all the actions that the site can perform
     */
    public static List<ActionSchedule> selected(String defaults, List<SafetyAction> all) {
        return Stream.of(
                        System.getProperty("safety.schedules", defaults).strip().split("\\s+"))
                .flatMap(word -> expand(word, all))
                .toList();
    }

    static Stream<ActionSchedule> expand(String word, List<SafetyAction> all) {
        if (word.equals("pairs")) {
            return all.stream().map(first -> pairs(first, all));
        }
        if (word.startsWith("pairs:")) {
            return Stream.of(pairs(SafetyAction.valueOf(word.split(":")[1]), all));
        }
        if (word.matches("\\d+-\\d+x\\d+")) {
            String[] numbers = word.split("[-x]");
            return LongStream.rangeClosed(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]))
                    .mapToObj(seed -> random(seed, Integer.parseInt(numbers[2]), all));
        }
        return Stream.of(parse(word));
    }

    @Override
    public String toString() {
        return rounds.stream()
                .map(round -> round.stream().map(SafetyAction::name).collect(Collectors.joining("+")))
                .collect(Collectors.joining(",", seed + ":", ""));
    }
}
