package org.bowline.update.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.bowline.base.trust.Publishers;

/**
 * Stores the releases that are staged on this host: their files in Maven layout under {@code repository/}, agents as
 * installation directories, and the signed envelopes. The envelope allows a release to be verified again after its
 * content has been deleted.
 */
public final class ReleaseStore {
    private final ContentStore content;
    private final StagingFolder staging;
    private final Path folder;
    private final ReleaseInstallations installations;

    public ReleaseStore(ContentStore content, StagingFolder staging, Path folder, ReleaseInstallations installations) {
        this.content = content;
        this.staging = staging;
        this.folder = folder;
        this.installations = installations;
    }

    /** Returns the local location of a path within a release. */
    public Path file(String path) {
        return folder.resolve(path);
    }

    private Path envelope(Digest digest) {
        return folder.resolve("releases").resolve(digest.hex() + ".json");
    }

    /**
     * Returns a release's manifest if the release is staged, unmodified and signed by a trusted publisher.
     *
     * @param withHome whether the agent in the release must be staged too
     * @throws RefusedException if the envelope is stored on this host but {@link Publishers#signers} rejects it
     */
    public Optional<ReleaseManifest> ready(Digest digest, Publishers publishers, boolean withHome) throws IOException {
        Path file = envelope(digest);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        ReleaseManifest manifest = manifest(file, Optional.of(publishers));
        for (ReleaseManifest.Entry entry : manifest.files()) {
            if (entry.belongsToRepository() && !contains(entry)) {
                return Optional.empty();
            }
        }
        return withHome && !installations.contains(manifest) ? Optional.empty() : Optional.of(manifest);
    }

    /** Returns the manifest of a previously staged release without checking its signature, or empty if unknown. */
    public Optional<ReleaseManifest> known(Digest digest) throws IOException {
        Path file = envelope(digest);
        return Files.exists(file) ? Optional.of(manifest(file)) : Optional.empty();
    }

    /**
     * Verifies a release and stages its files durably. Blocks on disk I/O.
     *
     * @throws RefusedException {@code CONTENT_NOT_HERE}, {@code NOT_A_RELEASE}, {@code RELEASE_UNSIGNED},
     *     {@code NO_PUBLISHER_KEY}, {@code PUBLISHER_UNKNOWN}, {@code RELEASE_TAMPERED}, {@code RELEASE_MISMATCH}, or
     *     {@code RELEASE_UNFIT} if its files conflict with those of another release
     */
    public ReleaseManifest stage(Digest digest, Publishers publishers, boolean withHome) throws IOException {
        try (StagingFolder.Folder files = staging.folder();
                InputStream in = content.open(digest, 0)) {
            ReleaseReader reader = new ReleaseReader(in);
            Envelope envelope = reader.envelope();
            publishers.signers(envelope);
            ReleaseManifest manifest = envelope.manifest();
            Predicate<ReleaseManifest.Entry> kept =
                    entry -> ReleaseContentsCheck.needsInspection(entry) || (withHome && entry.belongsToAgent());
            staging.requireSpace(manifest.size(kept));
            ReleaseContentsCheck.unpack(reader, manifest, files.path(), kept);
            for (ReleaseManifest.Entry entry : manifest.files()) {
                if (entry.belongsToRepository()) {
                    place(entry, files.path().resolve(entry.path()), digest);
                }
            }
            if (withHome) {
                installations.place(manifest, files.path().resolve(ReleaseManifest.AGENT_PREFIX));
            }
            Files.createDirectories(folder.resolve("releases"));
            AtomicFiles.replace(envelope(digest), envelope.json());
            return manifest;
        } catch (ReleaseFormatException e) {
            throw ReleaseContentsCheck.notARelease(e);
        }
    }

    /**
     * Deletes the files of all releases that are no longer needed. After a crash, the next call finishes the cleanup.
     *
     * @param repositories feature repositories whose releases are also kept
     */
    public void keepOnly(Set<Digest> needed, Set<String> repositories) throws IOException {
        List<Path> neededFiles = needed.stream().map(this::envelope).toList();
        Set<String> paths = new HashSet<>();
        List<Path> others = new ArrayList<>();
        for (Path file : envelopes()) {
            ReleaseManifest manifest = manifest(file);
            if (neededFiles.contains(file) || repositories.contains(manifest.repository())) {
                paths.addAll(manifest.filesByPath().keySet());
            } else {
                others.add(file);
            }
        }
        for (Path file : others) {
            for (ReleaseManifest.Entry entry : manifest(file).files()) {
                if (entry.belongsToRepository() && !paths.contains(entry.path())) {
                    Files.deleteIfExists(file(entry.path()));
                }
            }
            Files.delete(file); // delete the envelope last, because it lists the other files
        }
    }

    private List<Path> envelopes() throws IOException {
        Path all = folder.resolve("releases");
        if (!Files.exists(all)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(all)) {
            return files.filter(file -> file.toString().endsWith(".json")).toList();
        }
    }

    private static ReleaseManifest manifest(Path envelope) throws IOException {
        return manifest(envelope, Optional.empty());
    }

    /** @param publishers the trusted publishers, or empty to skip the signature check */
    private static ReleaseManifest manifest(Path file, Optional<Publishers> publishers) throws IOException {
        try {
            Envelope envelope = Envelope.parse(Files.readAllBytes(file));
            if (publishers.isPresent()) {
                publishers.get().signers(envelope);
            }
            return envelope.manifest();
        } catch (ReleaseFormatException e) {
            throw ReleaseContentsCheck.notARelease(e);
        }
    }

    /** Moves a verified file into place, unless an identical file already exists. */
    private void place(ReleaseManifest.Entry entry, Path from, Digest release) throws IOException {
        Path target = file(entry.path());
        if (Files.exists(target)) {
            if (contains(entry)) {
                return;
            }
            Optional<String> owner = owner(entry.path(), release);
            if (owner.isPresent()) {
                throw new RefusedException(
                        Refusal.RELEASE_UNFIT,
                        entry.path() + " already exists with different contents, from release " + owner.get());
            }
        }
        Files.createDirectories(target.getParent());
        AtomicFiles.force(from);
        AtomicFiles.move(from, target);
    }

    /** Returns the title of another release that owns the file at the given path. */
    private Optional<String> owner(String path, Digest excluded) throws IOException {
        for (Path file : envelopes()) {
            ReleaseManifest manifest = manifest(file);
            ReleaseManifest.Entry entry = manifest.filesByPath().get(path);
            if (!file.equals(envelope(excluded)) && entry != null && contains(entry)) {
                return Optional.of(manifest.title());
            }
        }
        return Optional.empty();
    }

    private boolean contains(ReleaseManifest.Entry entry) throws IOException {
        return entry.matches(file(entry.path()));
    }
}
