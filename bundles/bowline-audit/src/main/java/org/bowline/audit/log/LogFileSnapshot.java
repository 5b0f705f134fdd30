package org.bowline.audit.log;

import java.nio.file.Path;

/**
 * A log file at one point in time. Bytes beyond its length are not part of the log yet.
 *
 * @param file the path of the file
 * @param first the number of its first line
 * @param length the number of bytes that have been synced to disk
 */
public record LogFileSnapshot(Path file, long first, long length) {}
