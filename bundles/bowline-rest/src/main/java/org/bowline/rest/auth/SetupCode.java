package org.bowline.rest.auth;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import org.bowline.base.file.StateFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one-time code for initial setup. Entering it proves that the user can read this host's files or log. The code
 * does not expire, survives restarts, and is deleted once the host has a user.
 */
final class SetupCode {
    private static final Logger LOG = LoggerFactory.getLogger(SetupCode.class);

    private final StateFile file;

    private volatile @Nullable String code;

    SetupCode(StateFile file) {
        this.file = file;
    }

    /** Creates the code if it is needed, and deletes it otherwise. */
    void needed(boolean needed) throws IOException {
        if (needed && code == null) {
            show();
        } else if (!needed && (code != null || Files.exists(file.path()))) {
            code = null;
            file.delete();
        }
    }

    /** Loads or generates the code, and logs it. */
    private void show() throws IOException {
        Optional<String> stored = file.readOrDelete(SetupCode::parse);
        String shown = stored.orElseGet(RandomSecrets::readable);
        if (stored.isEmpty()) {
            file.write((shown + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        code = shown;
        boolean logIsPrivate = System.getProperty("bowline.launcher") != null; // a stock Karaf's log is world-readable
        LOG.info(
                "First run: set up this host in its Local UI with the setup code {}",
                logIsPrivate ? shown : "in " + file.path());
    }

    private static String parse(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.US_ASCII);
        if (!text.matches("[a-z0-9]{4}(-[a-z0-9]{4}){3}\n")) {
            throw new IOException("the file does not contain a valid setup code");
        }
        return text.strip();
    }

    /** Returns whether the input matches the code, ignoring case, spaces and hyphens. */
    boolean is(String input) {
        String now = code;
        return now != null && RandomSecrets.same(normalise(now), normalise(input));
    }

    private static String normalise(String text) {
        return text.toLowerCase(Locale.ROOT).replace("-", "").replace(" ", "").strip();
    }
}
