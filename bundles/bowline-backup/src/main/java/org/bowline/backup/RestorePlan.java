package org.bowline.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * What a backup is of, and what its restore does on this machine.
 *
 * @param host the id that this machine gets
 * @param name of that host, when the backup was made
 * @param time when the backup was made, by the clock of that host
 * @param effects sentences for people
 * @param refused why it cannot be restored here; empty if it can
 */
public record RestorePlan(HostId host, String name, Instant time, List<String> effects, Optional<Reason> refused) {}
