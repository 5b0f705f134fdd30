package org.bowline.power.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Action;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.settings.Power;
import org.bowline.testkit.CommandRunner;
import org.junit.jupiter.api.Test;

class PowerCommandsTest {
    private final List<String> scheduled = new ArrayList<>();
    private Optional<Reason> refused = Optional.empty();

    private final CommandRunner shell = new CommandRunner(
            List.of(PowerCommands.RebootCommand.class, PowerCommands.PoweroffCommand.class), new Power() {
                @Override
                public Plan plan() {
                    return new Plan("edge-1", 5, List.of("It leads the group."), refused);
                }

                @Override
                public Plan schedule(Action action, String name, Actor actor) {
                    scheduled.add(action + " " + name);
                    return plan();
                }
            });

    @Test
    void theMachineGoesDownOnlyAfterConfirmation() throws Exception {
        assertThat(shell.run("host:reboot", "--dry-run").out()).contains("It leads the group.");
        assertThat(shell.run("host:reboot").code()).isEqualTo(2);
        assertThat(scheduled).isEmpty();

        assertThat(shell.run("host:reboot", "-y").code()).isZero();
        assertThat(shell.run("host:poweroff", "-y").code()).isZero();

        assertThat(scheduled).containsExactly("REBOOT edge-1", "POWEROFF edge-1");
    }

    @Test
    void aRefusedPlanIsNotCarriedOut() throws Exception {
        refused = Optional.of(new Reason(Refusal.FORBIDDEN, "No."));

        assertThat(shell.run("host:poweroff", "-y").code()).isEqualTo(3);
        assertThat(scheduled).isEmpty();
    }
}
