package org.bowline.shell.site;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Settings;
import org.bowline.shell.command.WaitingCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ServiceWait;

/** The base class of the commands that change settings. They can wait until the hosts have applied the change. */
abstract class SettingChangeCommand extends WaitingCommand {
    /** Shows the plan, asks for confirmation, makes the change, and waits up to {@code --wait} seconds. */
    final int change(CommandOutput out, String pid, Plan plan, String question, ConfirmedAction action)
            throws Exception {
        Settings settings = service(Settings.class);
        ConfirmedAction change = approval -> {
            String result = action.run(approval);
            return settings.isAppliedNowhere(pid)
                    ? "The setting was saved, but it is not applied on any host."
                    : result;
        };
        int code = carryOut(out, plan, question, change, limit -> follow(out, pid, limit));
        return code == OK && !isDryRun() && settings.isAppliedNowhere(pid) ? PARTIAL_FAILURE : code;
    }

    private int follow(CommandOutput out, String pid, Duration limit) throws Exception {
        boolean settled = new ServiceWait<>(services(), Settings.class, Settings::watch)
                .until(current -> hosts(current, pid, Setting.State.PENDING).isEmpty(), limit);
        Settings settings = service(Settings.class);
        Set<String> failed = hosts(settings, pid, Setting.State.FAILED);
        failed.forEach(out::warn);
        hosts(settings, pid, Setting.State.PENDING).forEach(out::warn);
        hosts(settings, pid, Setting.State.KEPT).forEach(out::warn);
        return failed.isEmpty() ? settled ? OK : TIMEOUT : PARTIAL_FAILURE;
    }

    /** Returns the hosts on which the setting is in the given state, each with its reason. */
    private static Set<String> hosts(Settings settings, String pid, Setting.State state) {
        return settings.all().stream()
                .filter(setting -> pid.equals(setting.pid()))
                .flatMap(setting -> setting.hosts().stream())
                .filter(host -> host.state() == state)
                .map(host -> (host.name() + ": " + host.reason() + " " + host.fix()).strip())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
