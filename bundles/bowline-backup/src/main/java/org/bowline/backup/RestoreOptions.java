package org.bowline.backup;

/**
 * How to restore a backup.
 *
 * @param site whether all hosts are lost, so that this machine restores the cluster and the volumes too
 * @param key text that contains the private key; empty if the backup is not encrypted
 * @param virtualIp the cluster's new virtual IP, for a site restore; empty to keep it
 */
public record RestoreOptions(boolean site, String key, String virtualIp) {}
