package org.bowline.driver.process.provider;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.driver.process.run.ProcessSpec;
import org.bowline.driver.process.run.ProcessSpec.HealthProbe;
import org.bowline.driver.process.run.ProcessSpec.Stop;

/**
 * What a node of one role does.
 *
 * @param files texts to be written into its folder, by their names
 * @param snapshot runs before the process of another version is ended for this one
 * @param prepare runs before each start
 * @param start runs as long as the node has its role
 * @param health tells whether that does its work
 * @param stop how it ends
 * @param cleanup runs when the node has left and its process has ended, before its folder is deleted
 * @param admit runs on a control-plane node before another node gets this role
 * @param expel runs on a control-plane node when another one is to lose this role
 * @param facts what the node publishes
 * @param credentials files in its folder that deployers may read, by their names
 * @param needs of its host, besides those of every role
 */
record RoleCommands(
        Map<String, Template> files,
        Optional<CommandTemplate> snapshot,
        Optional<CommandTemplate> prepare,
        CommandTemplate start,
        Optional<Health> health,
        Stop stop,
        Optional<CommandTemplate> cleanup,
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
     * How the process is asked.
     *
     * @param every pause between two times
     * @param patience for how long it may say no before it is started again; zero: for ever
     */
    record Health(CommandTemplate command, Duration every, Duration patience) {
        private HealthProbe fill(TemplateVariables values) {
            return new HealthProbe(command.fill(values::value), every, patience);
        }
    }

    /** What that means where it is to run. */
    ProcessSpec spec(String title, TemplateVariables values) {
        return new ProcessSpec(
                title,
                values.own().content().orElseThrow(),
                values.context().data(),
                filled(files, values),
                snapshot.map(command -> command.fill(values::value)),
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
