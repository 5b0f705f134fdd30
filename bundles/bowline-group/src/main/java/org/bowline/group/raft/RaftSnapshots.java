package org.bowline.group.raft;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.bowline.base.file.AtomicFiles;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.SnapshotCodec;

/** Writes group states as Ratis snapshots. */
final class RaftSnapshots {
    /** A position before every log entry. The first entry of a seeded group has index 1. */
    private static final TermIndex SEED = TermIndex.valueOf(0, 0);

    private RaftSnapshots() {}

    /** Cleans up after a crash by deleting partially written or installed snapshots. */
    static void recover(RaftStorage storage) throws IOException {
        Path directory = storage.getStorageDir().getStateMachineDir().toPath();
        undoPartialInstall(directory);
        for (Path partial : list(directory, "*.tmp")) {
            Files.delete(partial);
        }
        AtomicFiles.deleteTree(storage.getStorageDir().getTmpDir().toPath());
    }

    /**
     * Restores the old directory after an interrupted snapshot installation. Ratis moves the old directory aside and
     * then moves the new one into place, so a crash can occur between the two renames.
     */
    static void undoPartialInstall(Path directory) throws IOException {
        for (Path old : list(Objects.requireNonNull(directory.getParent()), directory.getFileName() + ".tmp*")) {
            if (Files.exists(directory)) {
                AtomicFiles.deleteTree(old);
            } else {
                AtomicFiles.move(old, directory);
            }
        }
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, glob)) {
            return StreamSupport.stream(all.spliterator(), false).toList();
        }
    }

    /** Atomically writes a snapshot for the given log position and syncs it to disk. */
    static SingleFileSnapshotInfo write(SimpleStateMachineStorage storage, TermIndex at, GroupState state)
            throws IOException {
        File file = storage.getSnapshotFile(at.getTerm(), at.getIndex());
        MessageDigest md5 = MD5FileUtil.newMD5();
        AtomicFiles.replace(file.toPath(), out -> {
            SnapshotCodec.write(state, new DigestOutputStream(out, md5));
            MD5FileUtil.saveMD5File(file, MD5Hash.newInstance(md5.digest())); // an orphaned MD5 file is harmless
        });
        return new SingleFileSnapshotInfo(new FileInfo(file.toPath(), MD5FileUtil.readStoredMd5ForFile(file)), at);
    }

    /** Syncs the received snapshot files to disk, because Ratis does not. */
    static void syncReceived(RaftStorage storage) throws IOException {
        try (Stream<Path> all = Files.walk(storage.getStorageDir().getTmpDir().toPath())) {
            for (Path path : all.toList()) {
                AtomicFiles.force(path);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Initialises a new division with the given state. Voters that join later receive it as a normal snapshot.
     *
     * @param division the division's directory, which must not exist yet
     */
    static void seed(Path division, GroupState state) throws IOException {
        Files.createDirectories(division.toAbsolutePath().getParent());
        try (RaftStorage created = RaftStorage.newBuilder()
                .setDirectory(division.toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build()) {
            created.initialize(); // at startup, Ratis wipes any division that has no metadata
            SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
            storage.init(created);
            write(storage, SEED, state);
        }
        AtomicFiles.force(division);
        AtomicFiles.force(Objects.requireNonNull(division.toAbsolutePath().getParent()));
    }
}
