package org.bowline.base.installer;

import java.time.Instant;
import java.util.Properties;

/**
 * The installer's status, stored in the file {@link #FILE}. It contains everything needed to resume after a crash.
 *
 * @param order the id of the last request; empty if there was none
 * @param reason why the request was rolled back; empty if there is no problem
 * @param since when the current phase started
 * @param features the features that are currently installed
 * @param kept the last committed set of features
 * @param tries the number of times that the current work has been started
 */
public record InstallerState(
        String order,
        InstallPhase phase,
        String reason,
        Instant since,
        FeatureVersions features,
        FallbackSet kept,
        int tries) {
    /** The file name. */
    public static final String FILE = "state.properties";

    public InstallerState to(InstallPhase next, String newReason, Instant now) {
        return new InstallerState(order, next, newReason, now, features, kept, tries);
    }

    public InstallerState of(String id) {
        return new InstallerState(id, phase, reason, since, features, kept, 0);
    }

    public InstallerState with(FeatureVersions installed) {
        return new InstallerState(order, phase, reason, since, installed, kept, tries);
    }

    public InstallerState keeping(FallbackSet set) {
        return new InstallerState(order, phase, reason, since, features, set, tries);
    }

    public InstallerState tried(int times) {
        return new InstallerState(order, phase, reason, since, features, kept, times);
    }

    /**
     * Returns whether the installer is currently making changes. After a start without Karaf's cache, this is true
     * until the committed features have been reinstalled.
     */
    public boolean busy() {
        return switch (phase) {
            case INSTALLING, GATE, RETURNING -> true;
            case IDLE, WATCHED, RETURNED -> !features.equals(kept.features());
            case INSTALLED, FAILED -> false;
        };
    }

    public Properties write() {
        Properties file = new Properties();
        file.setProperty("order", order);
        file.setProperty("phase", phase.word());
        file.setProperty("reason", reason);
        file.setProperty("since", since.toString());
        file.setProperty("features", features.toString());
        file.setProperty("tries", Integer.toString(tries));
        kept.write(file);
        return file;
    }

    /** @throws IllegalArgumentException if the file is not in the expected format */
    public static InstallerState read(Properties file) {
        return new InstallerState(
                file.getProperty("order", ""),
                InstallPhase.of(file.getProperty("phase", "")),
                file.getProperty("reason", ""),
                Instant.parse(file.getProperty("since", "")),
                FeatureVersions.parse(file.getProperty("features", "")),
                FallbackSet.read(file),
                Integer.parseInt(file.getProperty("tries", "0")));
    }
}
