package org.bowline.cli.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.backup.BackupFile;
import org.bowline.base.hash.Sha256;
import org.bowline.cli.CliException;
import org.bowline.volumes.BackupVolumes;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.tree.ChunkFiles;
import org.bowline.volumes.tree.FileNames;
import org.bowline.volumes.tree.SnapshotFile;
import org.bowline.volumes.tree.TreeFiles;

/** Carries out one command on a backup. The file has no index, so each command reads all of it. */
final class BackupContents {
    private static final String VOLUMES = "data/" + ChunkFiles.DIRECTORY + "/";
    private static final Pattern NAMED_BY_DIGEST = Pattern.compile("data/store/(chunks/..|objects)/\\p{XDigit}{64}");

    private final Path file;
    private final String keys;
    private final BackupVolumes volumes;

    /** @param volumes a new reader, which the caller closes */
    BackupContents(Path file, String keys, BackupVolumes volumes) {
        this.file = file;
        this.keys = keys;
        this.volumes = volumes;
    }

    static CliException damaged(String problem) {
        return CliException.preconditionFailed(
                "The backup is damaged: " + problem, "Create a new backup, or use another one");
    }

    void verify(PrintStream out) throws IOException {
        BackupFile.Summary summary = BackupFile.read(file, keys, (path, content) -> {
            if (!NAMED_BY_DIGEST.matcher(path).matches()) {
                addToVolumes(path, content);
            } else if (!path.endsWith(Sha256.copy(content, Long.MAX_VALUE, OutputStream.nullOutputStream()))) {
                throw damaged(path + " does not match its digest");
            }
        });
        try {
            volumes.verify();
        } catch (IOException e) {
            throw damaged(String.valueOf(e.getMessage()));
        }
        out.printf(
                "The %s backup is intact. %s wrote it at %s with Bowline %s.%n",
                summary.site() ? "site" : "host",
                summary.host(),
                summary.time().truncatedTo(ChronoUnit.SECONDS),
                summary.version());
        summary.gaps().forEach(gap -> out.println("Incomplete: " + gap));
        printVolumes(out);
    }

    /** @param claim empty to list the volumes */
    void list(String claim, String path, PrintStream out) throws IOException {
        BackupFile.read(file, keys, this::addToVolumes);
        if (claim.isEmpty()) {
            printVolumes(out);
            return;
        }
        filesOf(claim).walk(path, entry -> {
            SnapshotFile one = SnapshotFile.of(entry);
            String suffix = switch (one.type()) {
                case DIRECTORY -> "/";
                case SYMLINK -> " -> " + one.target();
                case FIFO -> "|";
                case FILE -> "";
            };
            out.printf(
                    "%s %11s %13d %s %s%s%n",
                    one.mode(), one.owner(), one.bytes(), one.modified(), FileNames.format(entry.path()), suffix);
            return !out.checkError();
        });
    }

    /** Reads the backup twice: first to learn which chunks the file has, and then to collect them. */
    void extract(String claim, String path, Path output) throws IOException {
        if (Files.exists(output, LinkOption.NOFOLLOW_LINKS)) {
            throw CliException.preconditionFailed(output + " already exists", "Choose a different file name");
        }
        BackupFile.read(file, keys, this::addToVolumes);
        TreeFiles files = filesOf(claim);
        ChunkFiles.Sink wanted = volumes.trees().keeping(files.chunks(path));
        BackupFile.read(file, keys, (member, content) -> {
            if (member.startsWith(VOLUMES) && ChunkFiles.isChunkFile(member.substring(VOLUMES.length()))) {
                ChunkFiles.read(content, wanted);
            }
        });
        Path partial = Files.createTempFile(output.toAbsolutePath().resolveSibling(""), "bowline", ".part");
        try {
            try (OutputStream bytes = Files.newOutputStream(partial)) {
                files.copy(path, bytes);
            }
            Files.move(partial, output);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void addToVolumes(String path, InputStream content) throws IOException {
        if (path.startsWith(VOLUMES)) {
            volumes.add(path.substring(VOLUMES.length()), content);
        }
    }

    private void printVolumes(PrintStream out) throws IOException {
        if (volumes.snapshots().isEmpty()) {
            out.println("The backup contains no volumes.");
        }
        for (Snapshot one : volumes.snapshots()) {
            out.printf(
                    "%s: %d bytes, as of %s%n",
                    DisplayName.sanitise(one.source().claim(), 320),
                    one.contents().bytes(),
                    one.time().truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private TreeFiles filesOf(String claim) throws IOException {
        Snapshot snapshot = volumes.snapshots().stream()
                .filter(one -> one.source().claim().equals(claim))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(Refusal.NOT_FOUND, "The backup has no volume of the claim " + claim));
        return new TreeFiles(volumes.trees(), volumes.codec(snapshot), snapshot.root());
    }
}
