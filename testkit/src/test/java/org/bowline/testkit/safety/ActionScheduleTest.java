package org.bowline.testkit.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ActionScheduleTest {
    @Test
    void aScheduleCanBeRepeatedFromItsSeedOrItsText() {
        ActionSchedule schedule = ActionSchedule.random(7, 14, SafetyAction.ALL);

        assertThat(schedule.rounds().stream().flatMap(List::stream)).hasSize(14);
        assertThat(ActionSchedule.expand("6-8x14", SafetyAction.ALL)).hasSize(3).containsOnlyOnce(schedule);
        assertThat(ActionSchedule.expand(schedule.toString(), SafetyAction.ALL)).containsExactly(schedule);
    }

    @Test
    void thePairsAreComplete() {
        Stream<List<SafetyAction>> rounds =
                ActionSchedule.expand("pairs", SafetyAction.ALL).flatMap(schedule -> schedule.rounds().stream());

        assertThat(rounds.filter(round -> round.size() == 2).distinct())
                .hasSize(SafetyAction.values().length * SafetyAction.values().length);
    }

    @Test
    void theFirstTenSeedsUseEveryAction() {
        Stream<List<SafetyAction>> rounds =
                ActionSchedule.expand("1-10x15", SafetyAction.ALL).flatMap(schedule -> schedule.rounds().stream());

        assertThat(rounds.flatMap(List::stream)).contains(SafetyAction.values());
    }
}
