package org.bowline.base.installer;

import java.util.Properties;

/**
 * Records whether {@code bowline-update} considers an installed update to be working. It is stored in the file
 * {@link #FILE}.
 *
 * @param requestId the id of the install request
 * @param keep whether to keep the update
 * @param reason a human-readable reason for rejecting the update
 */
public record TrialVerdict(String requestId, boolean keep, String reason) {
    /** The file name. */
    public static final String FILE = "verdict.properties";

    public static TrialVerdict read(Properties file) {
        return new TrialVerdict(
                file.getProperty("order", ""),
                Boolean.parseBoolean(file.getProperty("keep", "")),
                file.getProperty("reason", ""));
    }

    public Properties write() {
        Properties file = new Properties();
        file.setProperty("order", requestId);
        file.setProperty("keep", Boolean.toString(keep));
        file.setProperty("reason", reason);
        return file;
    }
}
