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

/** Writes states where Ratis looks for its snapshots. */
final class RaftSnapshots {
    /** Before every log: the first entry of a seeded group comes after it, as index 1. */
    private static final TermIndex SEED = TermIndex.valueOf(0, 0);

    private RaftSnapshots() {}

    /** Cleans up after a power cut: what was being written or installed is deleted. */
    static void recover(RaftStorage storage) throws IOException {
        Path directory = storage.getStorageDir().getStateMachineDir().toPath();
        undoPartialInstall(directory);
        for (Path cut : list(directory, "*.tmp")) {
            Files.delete(cut);
        }
        AtomicFiles.deleteTree(storage.getStorageDir().getTmpDir().toPath());
    }

    /**
     * Ratis installs a snapshot by two renames: the old folder aside, then the new one in its place. If only the first
     * was done, the old folder is put back.
     */
    static void undoPartialInstall(Path directory) throws IOException {
        for (Path old : list(directory.getParent(), directory.getFileName() + ".tmp*")) {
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

    /** Writes the state as applied up to there: whole and on the disk when this returns. */
    static SingleFileSnapshotInfo write(SimpleStateMachineStorage storage, TermIndex at, GroupState state)
            throws IOException {
        File file = storage.getSnapshotFile(at.getTerm(), at.getIndex());
        MessageDigest md5 = MD5FileUtil.newMD5();
        AtomicFiles.replace(file.toPath(), out -> {
            SnapshotCodec.write(state, new DigestOutputStream(out, md5));
            MD5FileUtil.saveMD5File(file, MD5Hash.newInstance(md5.digest())); // first: alone it does no harm
        });
        return new SingleFileSnapshotInfo(new FileInfo(file.toPath(), MD5FileUtil.readStoredMd5ForFile(file)), at);
    }

    /** Waits until all that is being received is on the disk: Ratis itself does not. */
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
     * Lets a new division begin with that state instead of with nothing: who joins it later gets the snapshot, as any
     * other.
     *
     * @param division its directory, which is not there yet
     */
    static void seed(Path division, GroupState state) throws IOException {
        Files.createDirectories(division.toAbsolutePath().getParent());
        try (RaftStorage made = RaftStorage.newBuilder()
                .setDirectory(division.toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build()) {
            made.initialize(); // a division that has no metadata yet is emptied when it starts
            SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
            storage.init(made);
            write(storage, SEED, state);
        }
        AtomicFiles.force(division);
        AtomicFiles.force(division.toAbsolutePath().getParent());
    }
}
