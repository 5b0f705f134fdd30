package org.bowline.base.process;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;

/** Helps modules report consistently that the agent is not allowed to change the operating system. */
public final class HostManagement {
    /** The fix for errors that occur because {@code system.apply} is off or the agent is not running as root. */
    public static final String FIX =
            "Run \"bowline manage-host\" as root on the host. If you installed from the tar.gz,"
                    + " set system.apply: true in etc/bowline.yaml and run the agent as root.";

    private HostManagement() {}

    /** Returns whether a write was denied. The systemd sandbox denies writes by mounting file systems read-only. */
    public static boolean isPermissionError(Exception e) {
        return e instanceof AccessDeniedException
                || (e instanceof FileSystemException failure && "Read-only file system".equals(failure.getReason()));
    }
}
