package org.bowline.applications.state;

/**
 * The steps of an operation. Each can be repeated from its start on any control-plane node.
 *
 * <pre>
 * install, upgrade:  [SNAPSHOT] ────────▶ APPLY ──▶ VERIFY ─▶ RECORD
 * rollback:          [STOP ─▶ RESTORE] ─▶ APPLY ──▶ VERIFY ─▶ RECORD
 *     after a failure or a cancellation:  REVERT ─▶ RECORD
 * uninstall:         UNINSTALL ─────────▶ ERASE ──▶ RECORD
 * restart, stop, start:                   SWITCH ─────────────▶ RECORD
 * </pre>
 */
public enum Phase {
    /** Takes a snapshot of the namespace's volumes. */
    SNAPSHOT,
    /**
     * Deletes the workloads unless they are stopped, so that the newer version cannot migrate the restored data again.
     */
    STOP,
    /** Restores the volumes from the snapshot. */
    RESTORE,
    /** Runs Helm, which waits for the hooks and for most pods. */
    APPLY,
    /** Waits until all pods run the new revision and are ready. */
    VERIFY,
    /**
     * Returns to the revision that matches the data, removes a failed first installation, or stops an application that
     * was stopped.
     */
    REVERT,
    /** Deletes the release, and keeps its volumes. */
    UNINSTALL,
    /** Erases the volumes that the user named. It is skipped if the release could not be deleted. */
    ERASE,
    /** Restarts, stops or starts the workloads without Helm, and waits for their pods. */
    SWITCH,
    /** Adds the result to the application's history, and makes a new revision the origin of its volumes. */
    RECORD
}
