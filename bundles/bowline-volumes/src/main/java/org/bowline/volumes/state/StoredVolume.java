package org.bowline.volumes.state;

import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a host reports about a volume on its disk. Untrusted.
 *
 * @param claim the claim that it was created for, as {@code namespace/name}
 * @param bytes the disk space of its files, rounded up to two significant digits so that it rarely changes; null until
 *     measured
 */
public record StoredVolume(
        String id, String claim, Stage stage, @Nullable Long bytes) {
    private static final Pattern ID = Pattern.compile("pvc-[0-9a-f-]{36}");
    private static final Pattern CLAIM = Pattern.compile("[a-z0-9-]{1,63}/[a-z0-9.-]{1,253}");

    public StoredVolume {
        Objects.requireNonNull(stage, "stage");
        if (!isId(id) || !isClaim(claim) || (bytes != null && bytes < 0)) {
            throw new IllegalArgumentException("invalid volume");
        }
    }

    /** How far a volume is in its life, as its host knows it. */
    public enum Stage {
        /** No pod could ever mount the volume, so it contains nothing that exists only there. */
        NEW,
        /** The volume has been current. */
        USED,
        /** The volume is current, but the host has failed to let pods mount it. */
        BLOCKED,
        /** The volume has been replaced. The host never lets a pod mount it again. */
        RETIRED,
        /** The volume belongs to a pod, and is discarded with it. */
        EPHEMERAL,
        /** The host should have the volume, but its files are gone. */
        MISSING
    }

    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    public static boolean isClaim(String text) {
        return CLAIM.matcher(text).matches();
    }
}
