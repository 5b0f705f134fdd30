package org.bowline.settings.files;

import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.bowline.api.content.Digest;

/**
 * A file that Bowline has written or is about to write. It is identified by its size and modification time, so Bowline
 * stops managing a file that someone else modifies or replaces.
 *
 * @param path the absolute path
 * @param size the size in bytes
 * @param modified the modification time in epoch seconds, which increases with each version
 * @param owner the owner from the setting
 * @param mode the mode from the setting
 */
record WrittenFile(String path, Digest digest, long size, long modified, String owner, String mode) {
    Path folder() {
        return Path.of(path).resolveSibling("");
    }

    Path name() {
        return Path.of(path.substring(path.lastIndexOf('/') + 1));
    }

    /** The name used while writing. It is hidden and has a different extension, so that other programs ignore it. */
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
