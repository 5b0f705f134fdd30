package org.bowline.volumes.node;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.TreeDeletion;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.volumes.files.DiskUsage;
import org.bowline.volumes.state.StoredVolume;
import org.bowline.volumes.state.StoredVolume.Stage;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * The volumes on this host. Each is a directory with {@code volume.json} and the application's files in {@code data}.
 * Pods reach those only through the symbolic link {@code mount}, so removing that link fences the volume, whatever etcd
 * contains.
 *
 * <p>Thread-safe. Calls block on disk I/O.
 */
@Component(service = LocalVolumes.class)
public final class LocalVolumes {
    /**
     * The same on all hosts. It is outside the agent's data directory, so that purging the package does not delete it.
     */
    private static final Path ROOT = Path.of("/var/lib/bowline-volumes");

    private static final String DESCRIPTION = "volume.json";
    private static final String DATA = "data";
    private static final String LINK = "mount";

    /**
     * The contents of {@code volume.json}.
     *
     * @param decidedAt the state on which the volume was last opened or fenced; null if the file is damaged
     */
    record Description(String claim, Stage stage, @Nullable Position decidedAt) {
        Description {
            Objects.requireNonNull(stage, "stage");
            if (!StoredVolume.isClaim(claim)) {
                throw new IllegalArgumentException("invalid claim");
            }
        }
    }

    /** How much of a group's log an agent has applied. */
    record Position(HostId host, String group, long revision) {
        static Position of(GroupView view) {
            return new Position(view.self(), view.id(), view.revision());
        }

        /** Returns false while a restarted agent is catching up, and for another agent on the same machine. */
        boolean mayOverride(@Nullable Position earlier) {
            return earlier == null
                    || (host.equals(earlier.host) && (!group.equals(earlier.group) || revision >= earlier.revision));
        }
    }

    private final Path root;
    private final AtomicLong changes = new AtomicLong();

    @Activate
    public LocalVolumes() {
        this(ROOT);
    }

    public LocalVolumes(Path root) {
        this.root = root;
    }

    /** Returns the path in a volume's PersistentVolume. */
    public static String mountPath(String id) {
        return new LocalVolumes().link(id).toString();
    }

    /** Returns the directory of all volumes, which may not exist yet. */
    public Path root() {
        return root;
    }

    /** Returns the directory with a volume's files. */
    public Path data(String id) {
        return directory(id).resolve(DATA);
    }

    /** Returns the path that pods mount, which does not exist while the volume is fenced. */
    public Path link(String id) {
        return directory(id).resolve(LINK);
    }

    /** Returns a path for assembling volumes, on their file system. It may not exist. */
    public Path staging() {
        return root.resolve("staging");
    }

    private Path directory(String id) {
        if (!StoredVolume.isId(id)) {
            throw new IllegalArgumentException("invalid volume");
        }
        return root.resolve(id);
    }

    /** Creates an empty, fenced volume unless it exists. */
    synchronized void create(String id, Description description) throws IOException {
        Files.createDirectories(
                root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (describe(id).isEmpty()) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(data(id)), PosixFilePermissions.fromString("rwxrwxrwx"));
            write(directory(id), description);
            AtomicFiles.force(root);
        }
    }

    /** Creates a fenced volume from flushed files. It is assembled next to them, and appears with one rename. */
    void importFiles(String id, Description description, Path files) throws IOException {
        Path target = directory(id);
        Path staged = Files.createDirectory(files.resolveSibling(id));
        Files.move(files, staged.resolve(DATA));
        write(staged, description);
        AtomicFiles.move(staged, target);
    }

    private static void write(Path directory, Description description) throws IOException {
        AtomicFiles.replace(directory.resolve(DESCRIPTION), Json.bytes(description));
    }

    /** Returns the ids of the volumes, sorted. */
    List<String> ids() throws IOException {
        List<Path> children = Files.isReadable(root) ? FileTree.children(root) : List.of();
        return children.stream()
                .map(child -> child.getFileName().toString())
                .filter(StoredVolume::isId)
                .sorted()
                .toList();
    }

    /** Returns empty if there is no such volume. A damaged or lost description never hides data. */
    synchronized Optional<Description> describe(String id) throws IOException {
        Description unknown = new Description("unknown/unknown", Stage.USED, null);
        try {
            String json = Files.readString(directory(id).resolve(DESCRIPTION), StandardCharsets.ISO_8859_1);
            return Optional.of(Json.parse(json, Description.class).orElse(unknown));
        } catch (NoSuchFileException e) {
            boolean hasFiles =
                    Files.isDirectory(data(id)) && !FileTree.children(data(id)).isEmpty();
            return hasFiles ? Optional.of(unknown) : Optional.empty();
        }
    }

    /** Returns a number that increases after a volume has been opened, fenced or erased. Does not block. */
    long changes() {
        return changes.get();
    }

    boolean isOpen(String id) {
        return Files.isSymbolicLink(link(id));
    }

    /** Lets pods mount a volume. The description comes first, so a volume with data is never {@link Stage#NEW}. */
    synchronized void open(String id, Description description) throws IOException {
        write(directory(id), description);
        if (!isOpen(id)) {
            Files.createSymbolicLink(link(id), Path.of(DATA));
            changes.incrementAndGet();
            AtomicFiles.force(directory(id));
        }
    }

    /** Prevents new mounts. The link goes first, because that also works on a full disk. */
    synchronized void fence(String id, Description description) throws IOException {
        Files.deleteIfExists(link(id));
        changes.incrementAndGet();
        write(directory(id), description);
    }

    static boolean isMounted(String id) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                .anyMatch(line -> line.contains(id));
    }

    static void requireUnmounted(String id) throws IOException {
        if (isMounted(id)) {
            throw new IOException("a pod is still using the volume");
        }
    }

    /** Returns {@link StoredVolume#bytes}, for which it reads the metadata of all files. */
    long measure(String id) throws IOException {
        long bytes = Files.isDirectory(data(id)) ? DiskUsage.of(data(id)).bytes() : 0;
        return new BigDecimal(bytes).round(new MathContext(2, RoundingMode.UP)).longValue();
    }

    /**
     * Erases a volume, unless it is mounted or its stage is not allowed. An interrupted deletion stays listed, and no
     * pod can mount what is left of it.
     *
     * @return false if files remain after the time limit, so that the call has to be repeated
     */
    boolean erase(String id, Set<Stage> allowed, Duration limit) throws IOException {
        Path erasing = directory(id).resolve("erasing");
        synchronized (this) {
            if (describe(id).filter(found -> !allowed.contains(found.stage())).isPresent()) {
                throw new IOException("the volume has been used");
            }
            requireUnmounted(id);
            if (Files.exists(data(id))) {
                AtomicFiles.move(data(id), erasing);
            }
        }
        long start = System.nanoTime();
        if (!TreeDeletion.deleteWhile(erasing, () -> System.nanoTime() - start < limit.toNanos())) {
            return false;
        }
        synchronized (this) {
            AtomicFiles.deleteTree(directory(id)); // the description goes after the files
            changes.incrementAndGet();
        }
        return true;
    }
}
