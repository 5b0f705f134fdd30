package org.bowline.applications.origin;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.Host;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.process.FileTree;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * This host's copies of the kept values, which outlive etcd. As in etcd, they are encrypted with a key on the same
 * disk. That only protects a file that is copied alone. Thread-safe. Calls block on disk I/O.
 */
@Component(service = {ValueFiles.class, BackupPart.class})
public final class ValueFiles implements BackupPart {
    private static final String DIRECTORY = "application-values";
    private static final String SUFFIX = ".values";
    private static final String KEY = "key";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final Path directory;
    private final StateFile keyFile;
    private final StateFile groupFile;

    @Activate
    public ValueFiles(@Reference Host host) {
        directory = host.data().resolve(DIRECTORY);
        keyFile = new StateFile(directory.resolve(KEY));
        groupFile = new StateFile(directory.resolve("group"));
    }

    @Override
    public String directory() {
        return DIRECTORY;
    }

    @Override
    public boolean includes(String path) {
        return path.equals(KEY) || path.matches("[\\w-]+\\.values");
    }

    synchronized Set<String> ids() throws IOException {
        if (!Files.isDirectory(directory)) {
            return Set.of();
        }
        return FileTree.children(directory).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                .collect(Collectors.toSet());
    }

    /** Returns empty if the file is missing or damaged. */
    synchronized Optional<byte[]> read(String id) throws IOException {
        byte[] key = key();
        return file(id).readOrSetAside(bytes -> cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(bytes, NONCE_BYTES))
                .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES));
    }

    /** Repairs each damaged file from its local copy, or sets it aside and logs an error. */
    synchronized void verify() throws IOException {
        for (String id : ids()) {
            read(id);
        }
    }

    synchronized void save(String id, byte[] json) throws IOException {
        byte[] nonce = random(NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, key(), nonce).doFinal(json);
            file(id).write(ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array());
        } catch (GeneralSecurityException e) {
            throw new IOException("Cannot encrypt the values in " + directory, e);
        }
    }

    synchronized void delete(String id) throws IOException {
        file(id).delete();
    }

    /** Remembers that this host has the files as a voter of a group. */
    synchronized void markVoter(String groupId) throws IOException {
        if (Files.isDirectory(directory) && !wasVoter(groupId)) {
            groupFile.write(groupId.getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Deletes the files of a demoted host. One that lost its vote in a takeover may have the only copy, and keeps it.
     */
    synchronized void deleteIfDemoted(String groupId) throws IOException {
        if (wasVoter(groupId)) {
            AtomicFiles.deleteTree(directory);
        }
    }

    private boolean wasVoter(String groupId) throws IOException {
        return groupFile
                .readOrDelete(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .equals(Optional.of(groupId));
    }

    private StateFile file(String id) throws IOException {
        if (!includes(id + SUFFIX)) {
            throw new IOException("The id of a revision is malformed");
        }
        return new StateFile(directory.resolve(id + SUFFIX));
    }

    private byte[] key() throws IOException {
        Optional<byte[]> existing = keyFile.readOrSetAside(ValueFiles::checkKey);
        if (existing.isPresent()) {
            return existing.get();
        }
        byte[] created = random(KEY_BYTES);
        keyFile.write(created);
        return created;
    }

    private static byte[] checkKey(byte[] key) throws IOException {
        if (key.length != KEY_BYTES) {
            throw new IOException("the key has the wrong length");
        }
        return key;
    }

    private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
