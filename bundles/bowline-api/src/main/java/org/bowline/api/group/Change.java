package org.bowline.api.group;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Objects;
import org.bowline.api.identity.HostId;

/** One part of a {@link Commit}. Create slice changes through {@link Slice}, which encodes the values. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Change.Put.class, name = "put"),
    @JsonSubTypes.Type(value = Change.Remove.class, name = "remove"),
    @JsonSubTypes.Type(value = Change.Admit.class, name = "admit"),
    @JsonSubTypes.Type(value = Change.Describe.class, name = "describe"),
    @JsonSubTypes.Type(value = Change.Expel.class, name = "expel")
})
public sealed interface Change {
    /** Stores a value. The array must not be modified afterwards. */
    record Put(String slice, String key, byte[] value) implements Change {
        public Put {
            Objects.requireNonNull(slice, "slice");
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(value, "value");
        }
    }

    /** Removes a value. Has no effect if the key is absent. */
    record Remove(String slice, String key) implements Change {
        public Remove {
            Objects.requireNonNull(slice, "slice");
            Objects.requireNonNull(key, "key");
        }
    }

    /**
     * Adds a member, replacing any existing member with the same id. The link number of {@code member} is replaced with
     * the revision of the log entry.
     */
    record Admit(Member member) implements Change {
        public Admit {
            Objects.requireNonNull(member, "member");
        }
    }

    /** Updates a member's facts and keeps its link number. Has no effect if the host is not a member. */
    record Describe(Member member) implements Change {
        public Describe {
            Objects.requireNonNull(member, "member");
        }
    }

    /**
     * Removes a host from the group. Has no effect if the host is not a member or has a different link number. A
     * {@code link} of 0 matches any link number.
     */
    record Expel(HostId host, long link) implements Change {
        public Expel {
            Objects.requireNonNull(host, "host");
        }
    }
}
