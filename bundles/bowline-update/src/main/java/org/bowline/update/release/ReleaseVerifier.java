package org.bowline.update.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.base.archive.TarHeader;
import org.bowline.base.release.Envelope;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.bowline.base.trust.CodeKind;
import org.bowline.base.trust.Publishers;

/**
 * Verifies release files against this host's publisher keys, which are reloaded for each verification. Results are
 * cached until the keys change.
 *
 * <p>Thread-safe. {@link #verify} blocks on disk I/O.
 */
public final class ReleaseVerifier {
    private static final int MAX_KEYS = 8;
    /** Limits how many manifests of refused releases are cached, since users can upload thousands of releases. */
    private static final int MAX_DETAILED = 100;

    private final ContentStore store;
    private final Path folder;
    private final StagingFolder staging;
    private final Supplier<List<String>> allowed;
    private final Object refreshing = new Object(); // held only while the keys are read
    private final Object parsing = new Object(); // parse one release at a time to limit memory use
    private final Map<Digest, Boolean> isRelease = new ConcurrentHashMap<>();
    private final Map<Digest, VerifiedRelease> verified = new HashMap<>(); // guarded by this
    private String keys = ""; // fingerprint; guarded by this
    private volatile Publishers publishers;

    /**
     * @param folder the directory that contains the publisher keys
     * @param staging the directory for files that are unpacked for inspection
     * @param allowed the publishers that the group's settings currently allow; see {@link Publishers#allowed}
     */
    public ReleaseVerifier(ContentStore store, Path folder, StagingFolder staging, Supplier<List<String>> allowed) {
        this.store = store;
        this.folder = folder;
        this.staging = staging;
        this.allowed = allowed;
        publishers = Publishers.read(folder, CodeKind.RELEASE, allowed.get());
    }

    /** Returns the keys as of the last refresh. */
    public Publishers publishers() {
        return publishers;
    }

    /** Reloads the keys. */
    public Publishers refresh() {
        synchronized (refreshing) { // prevents a slow call from overwriting newer keys
            Publishers now = Publishers.read(folder, CodeKind.RELEASE, allowed.get());
            synchronized (this) {
                if (!now.fingerprint().equals(keys)) {
                    verified.clear();
                    keys = now.fingerprint();
                }
            }
            publishers = now;
            return now;
        }
    }

    /** Returns whether the content begins with a release header. Returns false if it is not stored on this host yet. */
    public boolean looksLikeRelease(Digest digest) throws IOException {
        Boolean known = isRelease.get(digest);
        if (known == null && store.size(digest).isPresent()) {
            try (InputStream in = store.open(digest, 0)) {
                known = ReleaseReader.looksLikeRelease(in.readNBytes(TarHeader.BLOCK));
            }
            isRelease.put(digest, known);
        }
        return Boolean.TRUE.equals(known);
    }

    /** Returns the cached result, if the release was verified with the current keys. */
    public synchronized Optional<VerifiedRelease> known(Digest digest) {
        return Optional.ofNullable(verified.get(digest));
    }

    /** Evicts the cached results of all releases except the given ones. */
    public synchronized void keepOnly(Set<Digest> retained) {
        isRelease.keySet().retainAll(retained);
        verified.keySet().retainAll(retained);
    }

    /**
     * Verifies a release, or returns the cached result if the keys have not changed.
     *
     * @throws RefusedException {@code CONTENT_NOT_HERE}
     * @throws IOException if the disk fails
     */
    public VerifiedRelease verify(Digest digest) throws IOException {
        Publishers trusted = refresh();
        Optional<VerifiedRelease> known = known(digest);
        if (known.isPresent()) {
            return known.get();
        }
        VerifiedRelease result;
        try (StagingFolder.Folder files = staging.folder();
                InputStream in = store.open(digest, 0)) {
            synchronized (parsing) {
                result = store.parse(digest, () -> verify(digest, in, trusted, files.path()));
            }
        }
        synchronized (this) {
            if (trusted.fingerprint().equals(keys)) {
                verified.put(digest, toKeep(result));
            }
        }
        return result;
    }

    private synchronized VerifiedRelease toKeep(VerifiedRelease result) {
        if (result.refused().isEmpty()
                || verified.values().stream()
                                .filter(known -> known.refused().isPresent())
                                .limit(MAX_DETAILED)
                                .count()
                        < MAX_DETAILED) {
            return result;
        }
        Reason refusal = new Reason(
                result.refused().get().refusal(), "Details are kept for only " + MAX_DETAILED + " refused releases");
        return new VerifiedRelease(result.digest(), Optional.empty(), List.of(), refusal);
    }

    private VerifiedRelease verify(Digest digest, InputStream in, Publishers publishers, Path folder)
            throws IOException {
        ReleaseReader reader = new ReleaseReader(in);
        Envelope envelope;
        try {
            envelope = reader.envelope();
        } catch (ReleaseFormatException e) {
            return refused(digest, Optional.empty(), List.of(), ReleaseContentsCheck.notARelease(e));
        }
        List<Publishers.Publisher> signers;
        try {
            signers = publishers.signers(envelope);
        } catch (RefusedException e) {
            return refused(digest, claimed(envelope), envelope.keys(), e);
        }
        ReleaseManifest manifest;
        try {
            manifest = envelope.manifest();
        } catch (ReleaseFormatException e) {
            return refused(digest, Optional.empty(), envelope.keys(), ReleaseContentsCheck.notARelease(e));
        }
        Optional<Reason> refused = Optional.empty();
        Map<String, BundleIdentity> bundles = Map.of();
        try {
            staging.requireSpace(manifest.size(ReleaseContentsCheck::needsInspection));
            bundles = ReleaseContentsCheck.unpack(reader, manifest, folder, ReleaseContentsCheck::needsInspection);
        } catch (RefusedException e) {
            refused = Optional.of(e.reason());
        }
        return new VerifiedRelease(digest, Optional.of(manifest), envelope.keys(), signers, refused, bundles);
    }

    /**
     * Returns the unverified manifest of a release that has no trusted signature, so that the release can be listed
     * along with the reason it was refused. The manifest is for display only: {@link VerifiedRelease#required} never
     * returns it, and releases are verified again before installation. Because the input is untrusted, it is parsed
     * within the limits of {@link Envelope#parse} and only a summary is kept.
     */
    private static Optional<ReleaseManifest> claimed(Envelope envelope) {
        try {
            return Optional.of(envelope.manifest().summary());
        } catch (ReleaseFormatException e) {
            return Optional.empty(); // the signature error is more useful to report
        }
    }

    private static VerifiedRelease refused(
            Digest digest, Optional<ReleaseManifest> manifest, List<String> keys, RefusedException refusal) {
        return new VerifiedRelease(
                digest, manifest, keys.stream().limit(MAX_KEYS).toList(), refusal.reason());
    }
}
