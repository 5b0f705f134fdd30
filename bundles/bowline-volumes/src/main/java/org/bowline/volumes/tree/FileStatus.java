package org.bowline.volumes.tree;

/**
 * The fields of an inode; see statx(2).
 *
 * @param mode the type and the permissions; 0 marks a deleted file in a list of changes
 * @param size in bytes
 * @param modified in nanoseconds since the epoch
 * @param changed the ctime in nanoseconds, or 0 if the file could change again without getting another ctime
 * @param linked whether the file has several hard links
 * @param sparse whether the file occupies less than its size
 */
public record FileStatus(
        int mode,
        int user,
        int group,
        long size,
        long modified,
        long changed,
        long inode,
        boolean linked,
        boolean sparse) {
    public static final int FIFO = 0010000;
    public static final int DIRECTORY = 0040000;
    public static final int REGULAR = 0100000;
    public static final int SYMLINK = 0120000;
    public static final FileStatus DELETED = new FileStatus(0, 0, 0, 0, 0, 0, 0, false, false);

    public int type() {
        return mode & 0170000;
    }

    /** Returns false for devices, which would give access to the host, and for sockets, which hold no data. */
    public boolean isSupported() {
        return type() == REGULAR || type() == DIRECTORY || type() == SYMLINK || type() == FIFO;
    }

    /** Returns a copy that no later status equals, so that the file is read again. */
    public FileStatus unstable() {
        return new FileStatus(mode, user, group, size, modified, 0, inode, linked, sparse);
    }
}
