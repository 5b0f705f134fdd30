package org.bowline.base.installer;

import java.time.Instant;
import java.util.Properties;

/**
 * The installer's status, stored in the file {@link #FILE}. It contains everything needed to resume after a crash.
 *
 * @param requestId the id of the last request; empty if there was none
 * @param reason why the request was rolled back; empty if there is no problem
 * @param since when the current phase started
 * @param features the features that are currently installed
 * @param fallback the last committed set of features
 * @param attempts how many times the current task has been attempted
 */
public record InstallerState(
        String requestId,
        InstallPhase phase,
        String reason,
        Instant since,
        FeatureVersions features,
        FallbackSet fallback,
        int attempts) {
    /** The file name. */
    public static final String FILE = "state.properties";

    public InstallerState withPhase(InstallPhase next, String newReason, Instant now) {
        return new InstallerState(requestId, next, newReason, now, features, fallback, attempts);
    }

    public InstallerState forRequest(String id) {
        return new InstallerState(id, phase, reason, since, features, fallback, 0);
    }

    public InstallerState with(FeatureVersions installed) {
        return new InstallerState(requestId, phase, reason, since, installed, fallback, attempts);
    }

    public InstallerState withFallback(FallbackSet set) {
        return new InstallerState(requestId, phase, reason, since, features, set, attempts);
    }

    public InstallerState withAttempts(int times) {
        return new InstallerState(requestId, phase, reason, since, features, fallback, times);
    }

    /**
     * Returns whether the installer is currently making changes. If the agent starts without Karaf's cache, this is
     * true until the committed features have been reinstalled.
     */
    public boolean busy() {
        return switch (phase) {
            case INSTALLING, GATE, RETURNING -> true;
            case IDLE, WATCHED, RETURNED -> !features.equals(fallback.features());
            case INSTALLED, FAILED -> false;
        };
    }

    public Properties write() {
        Properties file = new Properties();
        file.setProperty("order", requestId);
        file.setProperty("phase", phase.label());
        file.setProperty("reason", reason);
        file.setProperty("since", since.toString());
        file.setProperty("features", features.toString());
        file.setProperty("tries", Integer.toString(attempts));
        fallback.write(file);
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
