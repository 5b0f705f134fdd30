package org.bowline.update.release;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.release.ReleaseManifest;

/**
 * Stores the agents unpacked from releases. Each agent is kept in {@code <version>/home}, next to its runtime files,
 * such as Karaf's cache. Installation directories are created atomically. Calls block on disk I/O. Not thread-safe.
 */
public final class ReleaseInstallations {

    private static final String HOME = "home";
    private static final String SCRIPTS = "bin/";
    private static final Set<PosixFilePermission> FILE =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
    private static final Set<PosixFilePermission> SCRIPT =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    private final Path folder;

    /** @param folder a directory on the same file system as the {@link StagingFolder}; created on first use */
    public ReleaseInstallations(Path folder) {
        this.folder = folder;
    }

    /** Returns the path of the installation directory for the given version, which may not exist. */
    public Path directory(String version) {
        return folder.resolve(version).resolve(HOME);
    }

    /** Returns the first word in the named launcher file, or an empty string if the file does not exist. */
    public String launcherValue(String name) throws IOException {
        try {
            return Files.readString(folder.resolve(name)).strip().replaceFirst("(?s)\\s.*", "");
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** Returns whether the release's agent is unpacked and its files match the manifest exactly. */
    boolean contains(ReleaseManifest manifest) throws IOException {
        Path home = directory(manifest.product());
        if (!Files.isDirectory(home)) {
            return false;
        }
        Map<String, ReleaseManifest.Entry> entries = manifest.filesByPath();
        Set<String> found = new HashSet<>();
        try (Stream<Path> tree = Files.walk(home)) {
            for (Path each : (Iterable<Path>) tree::iterator) {
                if (!Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)) {
                    String path = ReleaseManifest.AGENT_PREFIX + home.relativize(each);
                    ReleaseManifest.Entry entry = entries.get(path);
                    if (entry == null || !entry.matches(each)) {
                        return false;
                    }
                    found.add(path);
                }
            }
        }
        return manifest.files().stream()
                .filter(ReleaseManifest.Entry::belongsToAgent)
                .allMatch(entry -> found.contains(entry.path()));
    }

    /**
     * Moves an unpacked and verified agent into place, and syncs it to disk before returning.
     *
     * @param unpacked the directory to move
     * @throws RefusedException {@code RELEASE_UNFIT} if a different agent with the same version may still be needed
     */
    void place(ReleaseManifest manifest, Path unpacked) throws IOException {
        String version = manifest.product();
        Path release = folder.resolve(version);
        if (Files.exists(release)) {
            boolean starts = Files.isRegularFile(directory(version).resolve(ReleaseManifest.START));
            if (starts && (launcherValue("current").equals(version) || onTrial().contains(version))) {
                throw new RefusedException(
                        Refusal.RELEASE_UNFIT,
                        "This host already has agent version " + version + " with different contents");
            }
            AtomicFiles.deleteTree(release);
        }
        for (ReleaseManifest.Entry entry : manifest.files()) {
            if (entry.belongsToAgent()) {
                String path = entry.path().substring(ReleaseManifest.AGENT_PREFIX.length());
                Path file = unpacked.resolve(path);
                Files.setPosixFilePermissions(file, path.startsWith(SCRIPTS) ? SCRIPT : FILE);
                AtomicFiles.force(file);
            }
        }
        forceFolders(unpacked);
        Files.createDirectories(release);
        AtomicFiles.move(unpacked, release.resolve(HOME));
        AtomicFiles.force(folder);
    }

    private static void forceFolders(Path tree) throws IOException {
        List<Path> folders;
        try (Stream<Path> all = Files.walk(tree)) {
            folders = all.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path each : folders) {
            AtomicFiles.force(each);
        }
    }

    private Set<String> onTrial() throws IOException {
        Set<String> used = new HashSet<>();
        for (String file : List.of("next", "trial")) { // the first word of each file is the request ID
            Path path = folder.resolve(file);
            if (Files.exists(path)) {
                used.addAll(List.of(Files.readString(path).strip().split("\\s+")));
            }
        }
        return used;
    }

    /**
     * Deletes all unpacked agents except the running one, the previous one, the next one and any on trial.
     *
     * @param running the name of the running installation
     * @param next the name of the installation that should run next
     */
    public void prune(String running, String next) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        Set<String> kept = onTrial();
        kept.addAll(List.of(running, next));
        String current = launcherValue("current"); // not updated until the launcher ends the trial
        kept.add(current.equals(running) ? launcherValue("previous") : current);
        try (DirectoryStream<Path> releases = Files.newDirectoryStream(folder)) {
            for (Path each : releases) {
                boolean release = Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS);
                if (release && !kept.contains(String.valueOf(each.getFileName()))) {
                    AtomicFiles.deleteTree(each);
                }
            }
        }
    }
}
