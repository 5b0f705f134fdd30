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

/**
 * Releases that this host may install: their files in Maven layout under {@code repository/}, whole agents as homes,
 * and the signed envelope of each, so that a release can be verified again when its content was deleted.
 */
public final class ReleaseStore {
    private final ContentStore content;
    private final StagingFolder staging;
    private final Path folder;
    private final ReleaseHomes homes;

    public ReleaseStore(ContentStore content, StagingFolder staging, Path folder, ReleaseHomes homes) {
        this.content = content;
        this.staging = staging;
        this.folder = folder;
        this.homes = homes;
    }

    /** Where the file of that path in a release is here. */
    public Path file(String path) {
        return folder.resolve(path);
    }

    private Path envelope(Digest digest) {
        return folder.resolve("releases").resolve(digest.hex() + ".json");
    }

    /**
     * The manifest of a release that is ready: signed by one of the publishers, its files as they were signed.
     *
     * @param withHome whether the whole agent that it brings must be ready too
     * @throws RefusedException as {@link Publishers#signers}, if its envelope is here
     */
    public Optional<ReleaseManifest> ready(Digest digest, Publishers publishers, boolean withHome) throws IOException {
        Path file = envelope(digest);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        ReleaseManifest manifest = manifest(file, Optional.of(publishers));
        for (ReleaseManifest.Entry entry : manifest.files()) {
            if (entry.ofRepository() && !holds(entry)) {
                return Optional.empty();
            }
        }
        return withHome && !homes.holds(manifest) ? Optional.empty() : Optional.of(manifest);
    }

    /** What a release says that was ready here once, whoever signed it; empty if it never was. */
    public Optional<ReleaseManifest> known(Digest digest) throws IOException {
        Path file = envelope(digest);
        return Files.exists(file) ? Optional.of(manifest(file)) : Optional.empty();
    }

    /**
     * Verifies a release and gets its files ready; they are on the disk when this returns. Waits for the disk.
     *
     * @throws RefusedException {@code CONTENT_NOT_HERE}, {@code NOT_A_RELEASE}, {@code RELEASE_UNSIGNED},
     *     {@code NO_PUBLISHER_KEY}, {@code PUBLISHER_UNKNOWN}, {@code RELEASE_TAMPERED}, {@code RELEASE_MISMATCH},
     *     {@code RELEASE_UNFIT} if files of another release are at its paths
     */
    public ReleaseManifest stage(Digest digest, Publishers publishers, boolean withHome) throws IOException {
        try (StagingFolder.Folder files = staging.folder();
                InputStream in = content.open(digest, 0)) {
            ReleaseReader reader = new ReleaseReader(in);
            Envelope envelope = reader.envelope();
            publishers.signers(envelope);
            ReleaseManifest manifest = envelope.manifest();
            Predicate<ReleaseManifest.Entry> kept =
                    entry -> ReleaseContentsCheck.isLookedInto(entry) || withHome && entry.ofHome();
            staging.requireSpace(manifest.size(kept));
            ReleaseContentsCheck.unpack(reader, manifest, files.path(), kept);
            for (ReleaseManifest.Entry entry : manifest.files()) {
                if (entry.ofRepository()) {
                    place(entry, files.path().resolve(entry.path()), digest);
                }
            }
            if (withHome) {
                homes.place(manifest, files.path().resolve(ReleaseManifest.HOME));
            }
            Files.createDirectories(folder.resolve("releases"));
            AtomicFiles.replace(envelope(digest), envelope.json());
            return manifest;
        } catch (ReleaseFormatException e) {
            throw ReleaseContentsCheck.notARelease(e);
        }
    }

    /**
     * Deletes the files of all other releases. After a crash the next call deletes the rest.
     *
     * @param repositories whose releases stay too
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
                if (entry.ofRepository() && !paths.contains(entry.path())) {
                    Files.deleteIfExists(file(entry.path()));
                }
            }
            Files.delete(file); // last: it names the others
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

    /** @param publishers of whom one must have signed it; empty if it does not matter */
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

    /** Moves a verified file to its path, unless it is there already. */
    private void place(ReleaseManifest.Entry entry, Path from, Digest release) throws IOException {
        Path target = file(entry.path());
        if (Files.exists(target)) {
            if (holds(entry)) {
                return;
            }
            Optional<String> owner = owner(entry.path(), release);
            if (owner.isPresent()) {
                throw new RefusedException(
                        Refusal.RELEASE_UNFIT, entry.path() + " is here already, with the bytes of " + owner.get());
            }
        }
        Files.createDirectories(target.getParent());
        AtomicFiles.force(from);
        AtomicFiles.move(from, target);
    }

    /** Another release whose bytes are at that path. */
    private Optional<String> owner(String path, Digest but) throws IOException {
        for (Path file : envelopes()) {
            ReleaseManifest manifest = manifest(file);
            ReleaseManifest.Entry entry = manifest.filesByPath().get(path);
            if (!file.equals(envelope(but)) && entry != null && holds(entry)) {
                return Optional.of(manifest.title());
            }
        }
        return Optional.empty();
    }

    private boolean holds(ReleaseManifest.Entry entry) throws IOException {
        return entry.matches(file(entry.path()));
    }
}
