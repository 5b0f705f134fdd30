package org.bowline.shell.site;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.bowline.api.ConditionWait;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.SettingPlan;
import org.bowline.api.settings.Settings;
import org.bowline.shell.command.WaitingCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;

/** The base of the commands that change settings: they can wait until the hosts have applied them. */
abstract class SettingChangeCommand extends WaitingCommand {
    /** Shows the plans, asks, changes, and waits as long as it was asked for. */
    final int change(
            CommandOutput out, Plan shown, Collection<SettingPlan> plans, String question, Callable<String> action)
            throws Exception {
        Set<String> pids = plans.stream().map(SettingPlan::pid).collect(Collectors.toSet());
        return carryOut(out, shown, question, action, limit -> follow(out, pids, limit));
    }

    static Plan shown(SettingPlan plan) {
        return new Plan(plan, SettingTexts.lines(plan), plan.refused());
    }

    /**
     * The text of a file that the agent can read, or that the client sends.
     *
     * @param longest in bytes
     */
    final String text(String file, int longest) throws IOException, UsageException {
        try (InputStream in = open(file)) {
            byte[] bytes = in.readNBytes(longest + 1);
            if (bytes.length > longest) {
                throw new UsageException(file + " is too long: more than " + CommandOutput.size(longest) + ".");
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new UsageException(file + " is no text in UTF-8.");
        }
    }

    private int follow(CommandOutput out, Set<String> pids, Duration limit) throws Exception {
        Settings settings = service(Settings.class);
        boolean answered = ConditionWait.until(
                settings::watch,
                () -> hosts(settings, pids, Setting.State.PENDING).isEmpty(),
                limit);
        Set<String> failed = hosts(settings, pids, Setting.State.FAILED);
        failed.forEach(out::warn);
        hosts(settings, pids, Setting.State.PENDING).forEach(out::warn);
        return failed.isEmpty() ? answered ? OK : TIMEOUT : PARTLY;
    }

    /** The hosts on which one of those settings has that state, with the reasons. */
    private static Set<String> hosts(Settings settings, Set<String> pids, Setting.State state) {
        return settings.all().stream()
                .filter(setting -> pids.contains(setting.pid()))
                .flatMap(setting -> setting.hosts().stream())
                .filter(host -> host.state() == state)
                .map(host -> (host.name() + ": " + host.reason() + " " + host.fix()).strip())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
