package org.bowline.backup;

/**
 * A key pair in the format of age-keygen.
 *
 * @param publicKey encrypts backups, and is stored in the settings
 * @param privateKey decrypts them; Bowline never stores it
 */
public record BackupKey(String publicKey, String privateKey) {}
