package org.bowline.monitoring.support;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.spi.monitoring.SupportSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates, masks and limits the files that modules add to one support bundle. Thread-safe. */
final class ModuleFiles implements SupportSource.Sink {
    static final int MAX_FILES = 1000;
    static final int MAX_FILE_LENGTH = 1 << 20; // characters

    private static final Logger LOG = LoggerFactory.getLogger(ModuleFiles.class);
    private static final int MAX_TOTAL_LENGTH = 32 << 20; // characters
    private static final Pattern PATH = Pattern.compile("[\\w-]{1,64}(/[\\w-][\\w.-]{0,254}){1,8}");

    private final SupportArchive archive;
    private final Set<String> paths = new HashSet<>(); // guarded by this
    private int length; // characters added so far; guarded by this

    ModuleFiles(SupportArchive archive) {
        this.archive = archive;
    }

    /** Adds a source's files. If the source fails, the archive notes this and nothing is thrown. */
    void collect(SupportSource source) {
        try {
            source.collect(this);
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} failed; the support bundle lists the error", source.getClass(), e);
            recordMissing(source.getClass().getName() + " could not provide all of its files: " + e);
        }
    }

    @Override
    public synchronized void add(String path, String text) throws IOException {
        if (!PATH.matcher(path).matches() || paths.contains(path)) {
            recordMissing(path + " is an invalid or duplicate path");
        } else if (paths.size() >= MAX_FILES || length >= MAX_TOTAL_LENGTH) {
            recordMissing(path + " exceeds the limits for module files");
        } else {
            String masked = mask(text); // before cutting, which could separate a secret from its key
            int excess = masked.length() - MAX_FILE_LENGTH;
            String kept =
                    excess > 0 ? "(cut)\n" + masked.substring(excess) : masked; // a log ends with its newest lines
            paths.add(path);
            length += kept.length();
            archive.add(path, kept);
        }
    }

    private void recordMissing(String what) {
        archive.recordMissing(mask(what).replace('\n', ' '));
    }

    private static String mask(String text) {
        return Redaction.apply(DiagProtocol.plain(text));
    }
}
