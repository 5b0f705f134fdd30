package org.bowline.site.file;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A site file whose variables have been replaced. It can contain secrets. Files are named by their paths in
 * {@code bowline pack}, and by their digests at the site.
 *
 * @param releases in the order in which they are rolled out
 * @param applications in the order in which they are installed
 * @param backup the fields of the setting {@link #BACKUP}, which is applied after the applications
 */
public record SiteDefinition(
        List<String> releases,
        List<SharedSetting> settings,
        Optional<Kubernetes> kubernetes,
        List<Application> applications,
        Optional<SharedSetting> backup) {
    /** The PID of the setting that the section {@code backup} changes. */
    public static final String BACKUP = "bowline.backup";

    /**
     * Returns the name of the host that writes scheduled backups, if the file schedules any.
     *
     * @param directory the present value of that field, which stays if the file has none
     */
    public Optional<String> backupHost(List<String> directory) {
        return backup.map(SharedSetting::values)
                .filter(fields -> !fields.getOrDefault("directory", directory).isEmpty())
                .flatMap(fields ->
                        fields.getOrDefault("host", List.of()).stream().findFirst());
    }

    /**
     * Some fields of a setting. The others are left as they are.
     *
     * @param secrets the name of the variable that each secret field comes from
     */
    public record SharedSetting(String pid, Map<String, List<String>> values, Map<String, String> secrets) {
        @Override
        public String toString() {
            return pid;
        }
    }

    /** @param name the name of a new cluster */
    public record Kubernetes(
            String name, String bundle, Hosts controlPlane, Hosts workers, Map<String, String> parameters) {}

    /**
     * The hosts that get a role.
     *
     * @param count the minimum number of nodes with the role, which includes the named ones
     * @param allOthers whether every other linked host gets the role too
     */
    public record Hosts(List<String> names, int count, boolean allOthers) {}

    /**
     * An application.
     *
     * @param source its package; empty if {@code bowline pack} has yet to build it from a chart
     * @param secrets the name of the variable that each secret comes from, by JSON pointer into the values
     * @param generate JSON pointers to the secret values that are generated unless they are set
     * @param privileged whether its author expects it to need privileges
     */
    public record Application(
            String name,
            String namespace,
            String source,
            JsonNode values,
            Map<String, String> secrets,
            List<String> generate,
            boolean privileged,
            Optional<Integer> timeoutSeconds) {
        /** Returns its name, followed by its namespace if that differs. */
        @Override
        public String toString() {
            return name.equals(namespace) ? name : name + "@" + namespace;
        }
    }
}
