package org.bowline.settings.files;

import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.bowline.api.content.Digest;

/**
 * A file that Bowline has written, or is about to write. It is recognised by its size and time, so a file that somebody
 * has changed or replaced is not Bowline's any more.
 *
 * @param path absolute
 * @param size in bytes
 * @param modified seconds since 1970; each version of a file has a later time
 * @param owner as in the setting
 * @param mode as in the setting
 */
record WrittenFile(String path, Digest digest, long size, long modified, String owner, String mode) {
    Path folder() {
        return Path.of(path).resolveSibling("");
    }

    Path name() {
        return Path.of(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Its name until it is whole: hidden, and without the suffix by which programs choose what they read. */
    Path temporaryName() {
        return Path.of(".bowline-" + modified + ".tmp");
    }

    FileTime time() {
        return FileTime.from(Instant.ofEpochSecond(modified));
    }

    boolean matches(BasicFileAttributes found) {
        return found.isRegularFile()
                && found.size() == size
                && found.lastModifiedTime().equals(time());
    }
}
