package org.bowline.api.group;

import java.time.Instant;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;

/**
 * A committed value in a slice.
 *
 * @param value the value, as written by the module that owns the slice
 * @param revision the revision of the commit that wrote the value; revisions increase with every commit
 * @param actor who requested the commit
 * @param host the host on which the commit was requested
 * @param time the commit time according to that host's clock, which may be wrong by years
 */
public record Entry<T>(T value, long revision, Actor actor, HostId host, Instant time) {}
