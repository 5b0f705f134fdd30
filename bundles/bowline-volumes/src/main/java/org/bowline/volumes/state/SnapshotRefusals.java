package org.bowline.volumes.state;

import java.io.IOException;
import java.nio.file.FileSystemException;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;

/** The refusals of this module. */
public final class SnapshotRefusals {
    public static final RefusalType BUSY = RefusalType.of(
            "volumes-busy",
            409,
            "Another operation on these volumes is running",
            "Wait for it to finish, or cancel it on the Activity page or with op:cancel.");
    public static final RefusalType AWAITS_BACKUP = RefusalType.of(
            "volume-awaits-backup",
            409,
            "The volume has not been restored from the site backup yet",
            "Wait for the restore; see volume:list. If you do not need the data, first run volume:reset or volume:delete.");
    public static final RefusalType NO_COPY = RefusalType.of(
            "snapshot-unavailable",
            409,
            "The data is not available",
            "Bring back a host that has it, or restore another snapshot from snapshot:list.");
    public static final RefusalType NO_KEY = RefusalType.of(
            "snapshot-key-unavailable",
            409,
            "The snapshot cannot be decrypted",
            "Bring back or link a host that was a control-plane node when the snapshot was taken, or restore a site backup.");
    public static final RefusalType KEY_NOT_BACKED_UP = RefusalType.of(
            "snapshot-key-not-backed-up",
            409,
            "The key of the snapshots is in no site backup",
            "Back up the site, and keep the file on another machine or disk. The backup contains the key.");
    public static final RefusalType AGENT_DOWN = RefusalType.of(
            "volume-agent-unavailable",
            503,
            "The agent on the volume's host does not respond",
            "The host and its data are still there. Start its agent or wait for it, and try again.");
    public static final RefusalType NO_NODE = RefusalType.of(
            "volume-node-unavailable",
            409,
            "No node can take the volume",
            "Choose a reachable host from cluster:status that can run the pods and has enough space, or add one to the cluster."
                    + " A lost volume can be restored on any reachable host that you name.");
    public static final RefusalType NAME_REQUIRED = RefusalType.of(
            "snapshot-required",
            409,
            "A restore would discard current data",
            "To return to an earlier state, name a snapshot from snapshot:list with --snapshot.");
    public static final RefusalType INVALID_CLAIM = RefusalType.of(
            "volume-claim-invalid",
            409,
            "The claim cannot be used",
            "Name one claim as NAMESPACE/CLAIM. A new claim needs an unused name in an existing namespace.");
    public static final RefusalType REJECTED = RefusalType.of(
            "volume-claim-rejected",
            409,
            "Kubernetes would not admit the claim or its pods",
            "Change the quota or the admission policy, and try again.");

    public static final RefusalType STALE = RefusalType.of(
            "volumes-unknown", 503, "The state of the volumes is unknown", "Check the Cluster page, and try again.");

    /** A failure that a host has reported. Unlike a connection error, it is not retried. */
    public static final RefusalType FAILED = RefusalType.of(
            "volume-operation-failed",
            409,
            "The operation on the volumes did not complete",
            "Check the volumes with volume:list before you try again.");

    /** The {@link #detail} of a full snapshot store. */
    public static final String FULL_DETAIL = "the disk or its budget for snapshots is full";

    private SnapshotRefusals() {}

    public static boolean isFinal(IOException e) {
        return e instanceof RefusedException refused && refused.refusal().equals(FAILED);
    }

    /** Returns the message of an exception without the title and the fix of a refusal. */
    public static String detail(Throwable e) {
        if (e instanceof RefusedException refused) {
            return refused.refusal() == Refusal.STORE_FULL ? FULL_DETAIL : refused.detail();
        }
        return e.getMessage() == null || e instanceof FileSystemException ? e.toString() : e.getMessage();
    }
}
