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
 * Proves in the first run that whoever sets this host up can read its files or its log. It has no timer, stays the same
 * between starts, and is gone once the host has a user.
 */
final class SetupCode {
    private static final Logger LOG = LoggerFactory.getLogger(SetupCode.class);

    private final StateFile file;

    private volatile @Nullable String code;

    SetupCode(StateFile file) {
        this.file = file;
    }

    /** Makes it exist while it is needed, and ends it otherwise. */
    void needed(boolean needed) throws IOException {
        if (needed && code == null) {
            show();
        } else if (!needed && (code != null || Files.exists(file.path()))) {
            code = null;
            file.delete();
        }
    }

    /** Makes it, or takes the one that is there, and tells it in the log. */
    private void show() throws IOException {
        Optional<String> there = file.readOrDrop(SetupCode::parse);
        String shown = there.orElseGet(RandomSecrets::readable);
        if (there.isEmpty()) {
            file.write((shown + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        code = shown;
        boolean logIsPrivate = System.getProperty("bowline.launcher") != null; // anybody may read a stock Karaf's log
        LOG.info(
                "First run: set this host up in its Local UI with the setup code {}",
                logIsPrivate ? shown : "in " + file.path());
    }

    private static String parse(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.US_ASCII);
        if (!text.matches("[a-z0-9]{4}(-[a-z0-9]{4}){3}\n")) {
            throw new IOException("no setup code");
        }
        return text.strip();
    }

    /** Whether that is it; case, spaces and dashes do not matter. */
    boolean is(String tried) {
        String now = code;
        return now != null && RandomSecrets.same(letters(now), letters(tried));
    }

    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replace("-", "").replace(" ", "").strip();
    }
}
