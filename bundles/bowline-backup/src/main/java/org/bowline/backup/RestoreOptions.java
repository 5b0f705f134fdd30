package org.bowline.backup;

/**
 * How to restore a backup.
 *
 * @param site whether all hosts are lost, so that this machine restores the cluster and the volumes too
 * @param key text that contains the private key; empty if the backup is not encrypted
 * @param virtualIp the cluster's new virtual IP, for a site restore; empty to keep it
 * @param keepKeys whether a site restore keeps the cluster's keys, although they may have been replaced since
 */
public record RestoreOptions(boolean site, String key, String virtualIp, boolean keepKeys) {
    /** Creates options that give a restored cluster new keys. */
    public RestoreOptions(boolean site, String key, String virtualIp) {
        this(site, key, virtualIp, false);
    }
}
