package org.bowline.shell.site;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingChange;
import org.bowline.api.settings.SettingPlan;
import org.bowline.api.settings.Settings;
import org.bowline.shell.command.CommandOutput;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.ListingCommand;
import org.bowline.shell.command.Table;

/** The commands that show how settings changed, and take one change back. */
public final class SettingHistoryCommands {
    private SettingHistoryCommands() {}

    /** {@code site:history}: who changed which setting, where and when, and which hosts have applied it. */
    @Service
    @Command(scope = "site", name = "history", description = "Lists the changes of settings, the newest first.")
    public static final class SettingHistoryCommand extends ListingCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            Settings settings = service(Settings.class);
            Map<String, String> states = new HashMap<>(); // by PID, until the newest change of it was found
            settings.all().forEach(setting -> states.put(setting.pid(), states(setting)));
            Map<String, String> hosts = new HashMap<>(); // by id of the change
            List<SettingChange> journal = settings.journal(); // the newest first
            journal.forEach(change -> hosts.put(
                    change.id(),
                    Optional.ofNullable(states.remove(change.pid())).orElse("changed again")));
            Table<SettingChange> table = new Table<SettingChange>()
                    .column("id", SettingChange::id)
                    .column("time", SettingChange::time)
                    .column("setting", SettingChange::pid)
                    .column("change", SettingHistoryCommand::changes)
                    .column("by", change -> change.actor().name())
                    .column("on", SettingChange::hostName)
                    .column("hosts", change -> hosts.get(change.id()))
                    .wide("via", change -> change.actor().via())
                    .wide("host", SettingChange::host)
                    .wide("problem", SettingChange::cannotRevert);
            print(out, table, journal, "No setting was changed yet.");
            return OK;
        }

        /** How many hosts have the setting in each state. */
        private static String states(Setting setting) {
            return setting.hosts().stream()
                    .collect(Collectors.groupingBy(Setting.OnHost::state, TreeMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(state -> CommandOutput.text(state.getKey()) + " " + state.getValue())
                    .collect(Collectors.joining(", "));
        }

        private static String changes(SettingChange change) {
            return change.fields().stream().map(SettingTexts::change).collect(Collectors.joining("; "));
        }
    }

    /** {@code site:revert}: takes one change of a setting back. */
    @Service
    @Command(scope = "site", name = "revert", description = "Takes a change of a setting back.")
    public static final class RevertCommand extends SettingChangeCommand {
        @Argument(name = "change", description = "Its id in site:history.", multiValued = true, valueToShowInHelp = "")
        @Completion(Completers.ChangeId.class)
        List<String> words = List.of();

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "change");
            Settings settings = service(Settings.class);
            SettingPlan plan = settings.planRevert(id);
            return change(out, shown(plan), List.of(plan), "Take change " + id + " back?", () -> {
                settings.revert(id, out.actor());
                return plan.name() + " is as it was before change " + id + ".";
            });
        }
    }
}
