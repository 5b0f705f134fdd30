package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * Describes a backup and the effects of restoring it on this machine.
 *
 * @param host the host id that this machine will take on
 * @param name the host's name at the time of the backup
 * @param time when the backup was made, according to the backed-up host's clock
 * @param effects human-readable descriptions of the effects
 * @param refused why the backup cannot be restored here; empty if it can
 */
public record RestorePlan(HostId host, String name, Instant time, List<String> effects, Optional<Reason> refused) {}
