package org.bowline.shell.site;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.SettingPlan;
import org.bowline.api.settings.Settings;
import org.bowline.shell.command.BowlineCommand;
import org.bowline.shell.command.CommandOutput;

/** The commands that write all settings into a file, and read them from it. */
public final class BackupCommands {
    private static final int LONGEST_FILE = 4 << 20; // bytes

    private BackupCommands() {}

    /** {@code site:backup}: all settings as a text that {@code site:restore} takes. */
    @Service
    @Command(
            scope = "site",
            name = "backup",
            description = "Prints all settings but secrets, for site:restore: bin/bowline site:backup" + " >site.json")
    public static final class BackupCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            out.tree("json", SettingsBackup.of(service(Settings.class).all()));
            return OK;
        }
    }

    /** {@code site:restore}: makes the settings what they were when {@code site:backup} wrote them. */
    @Service
    @Command(
            scope = "site",
            name = "restore",
            description = "Sets all back to what a file of site:backup says; secrets stay.")
    public static class RestoreCommand extends SettingChangeCommand {
        @Argument(
                name = "file",
                description = "What site:backup has printed.",
                multiValued = true,
                valueToShowInHelp = "")
        List<String> words = List.of();

        @Override
        protected final int run(CommandOutput out) throws Exception {
            SettingsBackup backup = SettingsBackup.read(text(required(words, "file"), LONGEST_FILE));
            Settings settings = service(Settings.class);
            Map<SettingPlan, Map<String, List<String>>> plans = new LinkedHashMap<>();
            for (Map.Entry<String, Map<String, List<String>>> one :
                    backup.forHost(settings.all()).entrySet()) {
                SettingPlan plan = settings.plan(one.getKey(), one.getValue());
                if (!plan.fields().isEmpty()) {
                    plans.put(plan, one.getValue());
                }
            }
            if (plans.isEmpty()) {
                show(
                        out,
                        new Plan(
                                Map.of("items", List.of()),
                                List.of("All settings are as they were."),
                                Optional.empty()));
                return OK;
            }
            return restore(out, settings, plans);
        }

        /** One setting after the other: what was changed before one is refused stays changed. */
        int restore(CommandOutput out, Settings settings, Map<SettingPlan, Map<String, List<String>>> plans)
                throws Exception {
            List<String> done = new ArrayList<>();
            List<String> left = new ArrayList<>(
                    plans.keySet().stream().map(SettingPlan::name).toList());
            try {
                String question = "Change %d settings?".formatted(plans.size());
                return change(out, shown(plans.keySet()), plans.keySet(), question, () -> {
                    for (SettingPlan plan : plans.keySet()) {
                        settings.change(plan.pid(), plans.get(plan), plan.revision(), out.actor());
                        done.add(left.remove(0));
                    }
                    return "Changed. How each host stands: site:config-get";
                });
            } catch (RefusedException e) {
                if (done.isEmpty() || left.isEmpty()) {
                    throw e;
                }
                out.warn("Changed: " + String.join(", ", done) + ".");
                out.warn("Not changed: " + String.join(", ", left) + ".");
                out.warn(CommandOutput.sentence(e.detail(), e.refusal().fix()));
                return PARTLY;
            }
        }

        static Plan shown(Collection<SettingPlan> plans) {
            return new Plan(
                    Map.of("items", plans),
                    plans.stream()
                            .flatMap(plan -> SettingTexts.lines(plan).stream())
                            .toList(),
                    plans.stream().flatMap(plan -> plan.refused().stream()).findFirst());
        }
    }

    /** {@code site:diff}: what {@code site:restore} would change, also where that is refused. */
    @Service
    @Command(
            scope = "site",
            name = "diff",
            description = "Shows what has changed since a file of site:backup was written.")
    public static final class DiffCommand extends RestoreCommand {
        @Override
        int restore(CommandOutput out, Settings settings, Map<SettingPlan, Map<String, List<String>>> plans)
                throws Exception {
            show(out, shown(plans.keySet()));
            return OK;
        }
    }
}
