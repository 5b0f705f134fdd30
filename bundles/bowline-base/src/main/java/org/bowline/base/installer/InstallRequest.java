package org.bowline.base.installer;

import java.time.Duration;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The desired state that {@code bowline-update} passes to the installer in the file {@link #FILE}.
 *
 * @param id the request id; empty if there is no request
 * @param features the complete set of installer-managed features that the agent should have
 * @param repositories the {@code mvn:} URLs of the additional feature repositories that provide these features
 * @param bundles the OSGi bundles that must be active afterwards
 * @param home the installation directory that the agent should run from; empty if any will do
 * @param trial how long a new installation may take to become healthy
 */
public record InstallRequest(
        String id,
        FeatureVersions features,
        Set<String> repositories,
        FeatureVersions bundles,
        InstallerTimeouts limits,
        String home,
        Duration trial) {
    /** The file name. */
    public static final String FILE = "order.properties";

    private static final Duration DEFAULT_TRIAL = Duration.ofSeconds(90);
    private static final Pattern INSTALLATION_NAME = Pattern.compile("|[A-Za-z0-9][A-Za-z0-9._+-]*");

    public InstallRequest {
        repositories = Set.copyOf(repositories);
        if (features.isEmpty()) {
            throw new IllegalArgumentException("the install request lists no features");
        }
        if (!INSTALLATION_NAME.matcher(home).matches()) {
            throw new IllegalArgumentException("\"" + home + "\" is not a valid installation directory name");
        }
    }

    /** @throws IllegalArgumentException if the request is invalid; the message describes the problem */
    public static InstallRequest read(Properties file) {
        InstallerTimeouts defaults = InstallerTimeouts.DEFAULTS;
        return new InstallRequest(
                idOf(file),
                FeatureVersions.parse(file.getProperty("features", "")),
                repositoriesOf(file),
                FeatureVersions.parse(file.getProperty("bundles", "")),
                new InstallerTimeouts(
                        seconds(file, "install.seconds", defaults.install()),
                        seconds(file, "steady.seconds", defaults.steady()),
                        seconds(file, "verdict.seconds", defaults.verdict()),
                        seconds(file, "watch.seconds", defaults.watch())),
                installationOf(file),
                seconds(file, "trial.seconds", DEFAULT_TRIAL));
    }

    public Properties write() {
        Properties file = new Properties();
        file.setProperty("id", id);
        file.setProperty("features", features.toString());
        file.setProperty("repositories", SpaceSeparatedList.format(repositories));
        file.setProperty("bundles", bundles.toString());
        file.setProperty("install.seconds", "" + limits.install().toSeconds());
        file.setProperty("steady.seconds", "" + limits.steady().toSeconds());
        file.setProperty("verdict.seconds", "" + limits.verdict().toSeconds());
        file.setProperty("watch.seconds", "" + limits.watch().toSeconds());
        if (!home.isEmpty()) {
            file.setProperty("home", home);
            file.setProperty("trial.seconds", "" + trial.toSeconds());
        }
        return file;
    }

    /** Returns the id of a request, even if the request is otherwise invalid. */
    public static String idOf(Properties file) {
        return file.getProperty("id", "").strip();
    }

    /** Returns the installation directory of a request, even if the request is otherwise invalid. */
    public static String installationOf(Properties file) {
        return file.getProperty("home", "").strip();
    }

    /** Returns the repositories of a request, even if the request is otherwise invalid. */
    public static Set<String> repositoriesOf(Properties file) {
        return SpaceSeparatedList.parse(file.getProperty("repositories", ""));
    }

    private static Duration seconds(Properties file, String key, Duration defaultValue) {
        String text = file.getProperty(key, "").strip();
        if (text.isEmpty()) {
            return defaultValue;
        }
        if (!text.matches("\\d{1,5}")) {
            throw new IllegalArgumentException(key + " is \"" + text + "\", expected a number of seconds");
        }
        return Duration.ofSeconds(Integer.parseInt(text));
    }
}
