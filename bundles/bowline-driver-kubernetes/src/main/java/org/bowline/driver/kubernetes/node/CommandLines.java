package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.cluster.NodeRole;
import org.bowline.base.kubernetes.KubernetesMinor;
import org.bowline.base.process.SystemProgram;
import org.bowline.driver.kubernetes.model.ComponentFlags;
import org.bowline.driver.kubernetes.model.Components;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.Templates;

/**
 * The command lines of this node's daemons.
 *
 * @param values the variables of the templates {@code NAME.args}
 */
record CommandLines(Bundles.Programs programs, Map<String, Object> values, ComponentFlags flags) {
    /** The errors of Go's packages flag and pflag. */
    private static final Pattern REJECTION = Pattern.compile(
            "(unknown flag|flag provided but not defined|flag needs an argument|invalid (argument|value|boolean value) ).*");

    /** Returns the words that precede the program. Each launcher replaces itself, so the process keeps its id. */
    List<String> launcherOf(String daemon) {
        if (!daemon.equals("etcd")) {
            return List.of();
        }
        String script =
                Templates.render("etcd.sh", Map.of("root", NodePaths.RUN.resolve("etcd"), "config", NodePaths.CONFIG));
        String data = values.get("node") + "/etcd";
        // As a slave, the namespace does not keep the volumes of deleted pods mounted.
        return List.of("unshare", "--mount", "--propagation=slave", "/bin/sh", "-ec", script, "sh", data);
    }

    /** Returns the program and its arguments. */
    List<String> of(String daemon) {
        List<String> words = new ArrayList<>();
        words.add(programs.directory().resolve(daemon).toString());
        Templates.render(daemon + ".args", values)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(words::add);
        for (String flag :
                KubernetesMinor.nearest(programs.manifest().version()).flagsOf(daemon)) {
            words.add(flag.replace("{socket}", ContainerRuntime.SOCKET.toString()));
        }
        words.addAll(flags.of(daemon));
        return words;
    }

    /**
     * Returns the first flag that a program does not accept. Each program parses its real command line, but exits
     * instead of starting, because the line includes {@code --version}. Blocks for about 50 ms for each program.
     */
    Optional<String> findRejection(NodeRole role) throws IOException {
        for (String daemon : Components.of(role)) {
            List<String> words = new ArrayList<>(of(daemon));
            words.add(1, "--version"); // at the end, it could become the value of another flag
            Matcher rejection = REJECTION.matcher(SystemProgram.query(daemon, words, code -> true));
            if (rejection.find()) {
                String error = rejection.group().replace("\\\"", "'").replaceFirst("\"$", ""); // klog quotes it
                return Optional.of(daemon + " does not accept its flags: " + error);
            }
        }
        return Optional.empty();
    }
}
