package org.bowline.volumes.control;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bowline.api.group.Change;
import org.bowline.api.identity.BackupPart;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.NamedThreads;
import org.bowline.testkit.safety.DataHistory;
import org.bowline.volumes.SnapshotBackupPart;

/** Simulates the backup module: it saves a site, destroys it, and restores it on one empty host. */
record NodelessBackup(NodelessSite site) {
    private static final Duration BLOCKING_LIMIT = Duration.ofSeconds(5);

    void restore(DataHistory history) throws IOException {
        NodelessHost host = site.leader();
        SnapshotBackupPart part = host.get(SnapshotBackupPart.class);
        Path directory = host.machine.data().resolve(part.directory());
        Instant start = Instant.now();
        BackupFiles backup = new BackupFiles(new HashMap<>());
        prepareBackup(part);
        List<Change> state = site.saveState();
        Map<String, String> objects = site.server.saveObjects();
        part.write(directory, backup);

        history.confirmSiteRestore(start);
        site.powerOff(site.hosts);
        FileTree.delete(host.machine.data());
        for (Map.Entry<String, byte[]> file : backup.files().entrySet()) {
            Files.write(Files.createDirectories(directory).resolve(file.getKey()), file.getValue());
        }
        site.foundGroup(host);
        site.restoreState(state);
        site.leaving.clear();
        for (NodelessHost lost : site.hosts(other -> other != host)) {
            site.removeNodes(List.of(lost), host);
            site.commit(List.of(new Change.Expel(lost.id, 0)));
            site.hosts.remove(lost);
        }
        site.restoreEtcd(objects);
        host.diskFull = false;
        site.start(site.hosts);
        await("the import of the backup").until(() -> Files.notExists(directory.resolve("snapshots.json")));
    }

    /** A backup waits for minutes if a host is down, so the operator gives up. */
    private static void prepareBackup(SnapshotBackupPart part) throws IOException {
        FutureTask<?> task = new FutureTask<>(() -> {
            part.prepareBackup();
            return part;
        });
        NamedThreads.start("backup", task);
        try {
            task.get(BLOCKING_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("No backup was written: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            task.cancel(true);
        }
    }

    private record BackupFiles(Map<String, byte[]> files) implements BackupPart.Archive {
        @Override
        public void copy(String path) {
            throw new UnsupportedOperationException("The part has no files on disk");
        }

        @Override
        public void add(String path, byte[] bytes) {
            files.put(path, bytes);
        }
    }
}
