package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the site's backups.
 *
 * @param publicKeys the keys that backups are encrypted for
 * @param schedule the current values, which are the defaults if there is no schedule
 * @param destination {@code HOST:DIRECTORY}; empty if there is no schedule
 * @param time when the last scheduled backup began; it was written to the destination, if there still is one
 * @param file the name of that backup
 * @param verified when that backup was read back completely
 * @param problem what is wrong with the schedule; empty if nothing is
 * @param catchingUp whether the only problem is that a disk has just returned, and its backup is still being written
 * @param manual when the last complete site backup that was written on request began
 * @param attempts the backups that this host is writing or has just written, newest first
 */
public record BackupStatus(
        List<String> publicKeys,
        BackupSchedule schedule,
        String destination,
        Optional<Instant> time,
        String file,
        Optional<Instant> verified,
        String problem,
        boolean catchingUp,
        Optional<Instant> manual,
        List<BackupAttempt> attempts) {}
