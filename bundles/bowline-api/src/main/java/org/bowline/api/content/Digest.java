package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A SHA-256 content digest in OCI format: {@code sha256:} followed by 64 lower-case hex digits.
 *
 * @param value the digest, including the prefix
 */
public record Digest(@JsonValue String value) implements Comparable<Digest> {
    /** The prefix of every digest. */
    public static final String PREFIX = "sha256:";

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Digest {
        if (value.length() != PREFIX.length() + 64 || !value.startsWith(PREFIX) || !endsInHexDigits(value)) {
            throw new IllegalArgumentException("invalid digest: " + value);
        }
    }

    /** Returns the 64 hex digits without the prefix. */
    public String hex() {
        return value.substring(PREFIX.length());
    }

    /** Avoids streams, because this runs for every chunk in the store. */
    private static boolean endsInHexDigits(String value) {
        for (int i = PREFIX.length(); i < value.length(); i++) {
            char c = value.charAt(i);
            if (!((c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int compareTo(Digest other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
