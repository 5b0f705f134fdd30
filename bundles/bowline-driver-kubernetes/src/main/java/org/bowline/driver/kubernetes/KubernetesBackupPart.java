package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.group.Group;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.driver.kubernetes.node.EtcdBackups;
import org.bowline.driver.kubernetes.pki.KeyRing;
import org.bowline.driver.kubernetes.pki.KeyRotation;
import org.bowline.driver.kubernetes.recovery.RecoveryRequests;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Adds the cluster's keys and an etcd backup to a site backup. Its directory is empty, except during a backup or a
 * restore.
 */
@Component
public final class KubernetesBackupPart implements BackupPart {
    private static final String DIRECTORY = "kubernetes-backup";
    private static final String KEYS = "keys.json"; // exists only after a restore
    private static final String ETCD = "etcd.db";
    private static final String POD_ADDRESS = "last-pod-address"; // the restored Services lead to the earlier ones
    private static final String RESTORED_BACKUP = "000001-restored";
    private static final long MAX_ETCD = 8L << 30; // bytes; the largest size that etcd recommends

    private final KubernetesDriver driver;

    @Activate
    public KubernetesBackupPart(@Reference KubernetesDriver driver) {
        this.driver = driver;
    }

    @Override
    public String directory() {
        return DIRECTORY;
    }

    @Override
    public Kind kind() {
        return Kind.SITE;
    }

    @Override
    public boolean includes(String path) {
        return path.equals(KEYS) || path.equals(ETCD) || path.equals(POD_ADDRESS);
    }

    @Override
    public long maxSize(String path) {
        return path.equals(ETCD) ? MAX_ETCD : SMALL_FILE;
    }

    @Override
    public void prepareBackup() throws IOException {
        if (driver.cluster().isPresent()) {
            driver.controlPlane().requireApi();
        }
    }

    @Override
    public synchronized void write(Path directory, Archive archive) throws IOException {
        if (driver.cluster().isPresent()) {
            ActiveNode self = driver.controlPlane();

            EtcdBackups backups = self.node().controlPlane().backups();
            Path file = Files.createDirectories(directory).resolve(ETCD);
            try {
                Files.move(backups.file(backups.take("site").name()), file, StandardCopyOption.REPLACE_EXISTING);
                archive.copy(ETCD);
                archive.add(KEYS, Json.bytes(self.node().keys().ring()));
                Path address = self.node().paths().lastPodAddress();
                if (Files.exists(address)) {
                    archive.add(POD_ADDRESS, Files.readAllBytes(address));
                }
            } finally {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        if (Files.exists(directory)
                && (Files.size(directory.resolve(ETCD)) == 0
                        || Json.parse(Files.readString(directory.resolve(KEYS)), KeyRing.class)
                                .isEmpty())) {
            throw new IOException(directory + " is damaged");
        }
    }

    /**
     * After a site restore, gives the node its keys, and recovers etcd from the backup. Can be repeated after a crash.
     */
    static void completeRestore(Host host, Group group, NodeSpec spec, NodePaths paths, KeyRotation keys)
            throws IOException {
        Path directory = host.data().resolve(DIRECTORY);
        if (!Files.exists(directory.resolve(KEYS))) {
            return;
        }
        if (!group.view().voters().equals(Set.of(group.view().self()))) { // never roll back a cluster that has survived
            throw new NotReadyException("The site restore is waiting for this host to take over");
        }
        // With a new cluster secret, the backup's keys are never accepted. They may have been replaced since.
        KeyRing saved = Json.read(Files.readAllBytes(directory.resolve(KEYS)), KeyRing.class);
        keys.restore(saved.finalFor(spec.secretHash()));
        if (Files.exists(directory.resolve(POD_ADDRESS))) {
            Files.createDirectories(paths.lastPodAddress().getParent());
            AtomicFiles.replace(paths.lastPodAddress(), Files.readAllBytes(directory.resolve(POD_ADDRESS)));
            Files.delete(directory.resolve(POD_ADDRESS));
        }
        Path backup = new EtcdBackups(paths).file(RESTORED_BACKUP);
        Files.createDirectories(backup.getParent());
        AtomicFiles.replace(backup, out -> Files.copy(directory.resolve(ETCD), out));
        new RecoveryRequests(group).commit(spec.assignment().cluster(), RESTORED_BACKUP, Actor.SYSTEM);
        Files.delete(directory.resolve(KEYS));
        Files.delete(directory.resolve(ETCD));
        AtomicFiles.force(directory);
    }
}
