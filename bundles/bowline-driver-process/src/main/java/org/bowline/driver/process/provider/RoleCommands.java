package org.bowline.driver.process.provider;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.supervisor.ProcessSpec;
import org.bowline.base.supervisor.ProcessSpec.HealthProbe;
import org.bowline.base.supervisor.ProcessSpec.Stop;

/**
 * The commands and settings of one role.
 *
 * @param files templates for the files written to the node's data directory, by file name
 * @param backup runs during an upgrade to this version, before the old process is stopped
 * @param prepare runs before each start
 * @param start the main process, which runs as long as the node has this role
 * @param health checks whether the main process is working
 * @param stop how to stop the main process
 * @param admit runs on a control-plane node before another node gets this role
 * @param expel runs on a control-plane node before another node loses this role
 * @param facts the values that the node publishes
 * @param credentials the files in the data directory that deployers may read, by credential name
 * @param needs the host requirements, in addition to those shared by all roles
 */
record RoleCommands(
        Map<String, Template> files,
        Optional<CommandTemplate> backup,
        Optional<CommandTemplate> prepare,
        CommandTemplate start,
        Optional<Health> health,
        Stop stop,
        Optional<CommandTemplate> admit,
        Optional<CommandTemplate> expel,
        Map<String, Template> facts,
        Map<String, String> credentials,
        Needs needs) {
    RoleCommands {
        files = Map.copyOf(files);
        facts = Map.copyOf(facts);
        credentials = Map.copyOf(credentials);
    }

    /**
     * The health check of the main process.
     *
     * @param every the interval between checks
     * @param patience how long the check may keep failing before the process is restarted; zero for no limit
     */
    record Health(CommandTemplate command, Duration every, Duration patience) {
        private HealthProbe fill(TemplateVariables values) {
            return new HealthProbe(command.fill(values::value), every, patience);
        }
    }

    /** Expands all variables for the host on which the role will run. */
    ProcessSpec spec(String title, TemplateVariables values) {
        return new ProcessSpec(
                title,
                values.own().content().orElseThrow(),
                values.context().data(),
                filled(files, values),
                backup.map(command -> command.fill(values::value)),
                prepare.map(command -> command.fill(values::value)),
                start.fill(values::value),
                health.map(each -> each.fill(values)),
                stop,
                filled(facts, values),
                values.own().secret());
    }

    private static Map<String, String> filled(Map<String, Template> texts, TemplateVariables values) {
        Map<String, String> filled = new HashMap<>();
        texts.forEach((name, text) -> filled.put(name, text.fill(values::value)));
        return filled;
    }
}
