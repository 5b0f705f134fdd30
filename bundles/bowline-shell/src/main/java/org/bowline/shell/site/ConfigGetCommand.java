package org.bowline.shell.site;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Setting.Field;
import org.bowline.api.settings.Setting.HostStatus;
import org.bowline.api.settings.Setting.State;
import org.bowline.api.settings.Settings;
import org.bowline.shell.command.Completers;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.jspecify.annotations.Nullable;

/** {@code setting:get}: lists all settings with their values, or shows one setting in detail. */
@Service
@RequiresRole(Role.VIEWER)
@Command(scope = "setting", name = "get", description = "Lists site and host settings, or shows one setting in detail.")
@Examples({"setting:get", "setting:get bowline.ntp", "setting:get --history"})
public final class ConfigGetCommand extends ListingCommand {
    private static final Table<Setting> TABLE = new Table<Setting>()
            .column("setting", Setting::pid)
            .column("scope", SettingTexts::scope)
            .column("values", SettingTexts::summary)
            .column("hosts", ConfigGetCommand::hosts)
            .wide("name", Setting::name)
            .wide("revision", Setting::revision)
            .wide("help", Setting::help);

    @Argument(
            name = "setting",
            description = "A setting, such as bowline.ntp. Defaults to all settings.",
            multiValued = true)
    @Completion(Completers.SettingOrField.class)
    List<String> words;

    @Option(name = "--history", description = "Lists the changes instead, newest first.")
    boolean history;

    @Override
    protected int run(CommandOutput out) throws Exception {
        @Nullable String pid = argument(words, "setting");
        List<Setting> all = service(Settings.class).all();
        if (history) {
            String only = pid == null ? null : SettingTexts.find(all, pid).pid();
            List<HistoryRow> changes = HistoryRow.all(service(Settings.class)).stream()
                    .filter(row -> only == null || row.change().pid().equals(only))
                    .toList();
            print(out, HistoryRow.TABLE, changes, "There have been no changes yet.");
            return OK;
        }
        if (pid == null) {
            print(out, TABLE, all, "No settings are available.");
            return OK;
        }
        Setting setting = SettingTexts.find(all, pid);
        if (isHumanReadable()) {
            show(out, setting);
        } else {
            print(out, setting, TABLE, List.of(setting), "");
        }
        return OK;
    }

    private static ColouredText hosts(Setting setting) {
        int all = setting.hosts().size();
        long applied = count(setting, State.APPLIED);
        return ColouredText.state(
                applied + " of " + all + " applied", applied == all, count(setting, State.FAILED) == 0);
    }

    private static long count(Setting setting, State state) {
        return setting.hosts().stream().filter(host -> host.state() == state).count();
    }

    private static void show(CommandOutput out, Setting setting) {
        out.line("%s, %s, revision %d", setting.name(), SettingTexts.scope(setting), setting.revision());
        out.line(setting.help());
        for (Field field : setting.fields()) {
            String values = SettingTexts.joined(setting.values().getOrDefault(field.id(), List.of()));
            out.line("  %s=%s", field.id(), values);
            out.line("      %s: %s", field.name(), field.fixed().orElse(field.help()));
        }
        for (HostStatus host : setting.hosts()) {
            String problem = host.reason().isEmpty() ? "" : ": " + host.reason() + " " + host.fix();
            out.line("%s %s%s", host.name(), host.state(), problem.stripTrailing());
        }
    }
}
