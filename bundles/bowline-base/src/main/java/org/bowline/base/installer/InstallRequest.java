package org.bowline.base.installer;

import java.time.Duration;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What the agent shall have, as {@code bowline-update} orders it: the file {@link #FILE}.
 *
 * @param id names the order; empty: there is none
 * @param features all that the agent shall have of what the installer looks after
 * @param repositories {@code mvn:} URLs of all feature repositories besides the product's own that have these features
 * @param bundles those that must be active afterwards
 * @param home from which the agent shall run; empty: from any
 * @param trial for which another home may be started without being well
 */
public record InstallRequest(
        String id,
        FeatureVersions features,
        Set<String> repositories,
        FeatureVersions bundles,
        InstallerTimeouts limits,
        String home,
        Duration trial) {
    /** The file's name. */
    public static final String FILE = "order.properties";

    private static final Duration USUAL_TRIAL = Duration.ofSeconds(90);
    private static final Pattern HOME = Pattern.compile("|[A-Za-z0-9][A-Za-z0-9._+-]*");

    public InstallRequest {
        repositories = Set.copyOf(repositories);
        if (features.isEmpty()) {
            throw new IllegalArgumentException("the install request lists no features");
        }
        if (!HOME.matcher(home).matches()) {
            throw new IllegalArgumentException("\"" + home + "\" is not a valid installation directory name");
        }
    }

    /** @throws IllegalArgumentException if it cannot be carried out, saying what is wrong with it */
    public static InstallRequest read(Properties file) {
        InstallerTimeouts usual = InstallerTimeouts.USUAL;
        return new InstallRequest(
                idOf(file),
                FeatureVersions.parse(file.getProperty("features", "")),
                repositoriesOf(file),
                FeatureVersions.parse(file.getProperty("bundles", "")),
                new InstallerTimeouts(
                        seconds(file, "install.seconds", usual.install()),
                        seconds(file, "steady.seconds", usual.steady()),
                        seconds(file, "verdict.seconds", usual.verdict()),
                        seconds(file, "watch.seconds", usual.watch())),
                homeOf(file),
                seconds(file, "trial.seconds", USUAL_TRIAL));
    }

    public Properties write() {
        Properties file = new Properties();
        file.setProperty("id", id);
        file.setProperty("features", features.toString());
        file.setProperty("repositories", BlankSeparatedList.line(repositories));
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

    /** The id of an order, whatever else it says. */
    public static String idOf(Properties file) {
        return file.getProperty("id", "").strip();
    }

    /** The home that an order is for, whatever else it says. */
    public static String homeOf(Properties file) {
        return file.getProperty("home", "").strip();
    }

    /** The repositories that an order names, whatever else it says. */
    public static Set<String> repositoriesOf(Properties file) {
        return BlankSeparatedList.of(file.getProperty("repositories", ""));
    }

    private static Duration seconds(Properties file, String key, Duration usual) {
        String text = file.getProperty(key, "").strip();
        if (text.isEmpty()) {
            return usual;
        }
        if (!text.matches("\\d{1,5}")) {
            throw new IllegalArgumentException(key + " is \"" + text + "\", expected a number of seconds");
        }
        return Duration.ofSeconds(Integer.parseInt(text));
    }
}
