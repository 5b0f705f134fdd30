package org.bowline.group.state;

import java.time.Instant;
import java.util.Objects;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;

/** One committed value of a slice. The array must not be modified. */
public record StoredValue(byte[] value, long revision, Actor actor, HostId host, Instant time) {
    public StoredValue { // validate, because the value may come from another host
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(actor, "actor");
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(time, "time");
    }
}
