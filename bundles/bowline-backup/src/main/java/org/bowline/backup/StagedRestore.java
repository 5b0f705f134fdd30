package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import org.bowline.api.identity.HostId;

/**
 * A backup that has been unpacked, and takes effect when the agent restarts.
 *
 * @param host the host id that this machine will take on
 * @param name the host's name at the time of the backup
 * @param time when the backup was made, according to the backed-up host's clock
 * @param warnings the problems that were found while unpacking
 */
public record StagedRestore(HostId host, String name, Instant time, List<String> warnings) {}
