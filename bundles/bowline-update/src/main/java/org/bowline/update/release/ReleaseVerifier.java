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

/**
 * Verifies release files by their bytes and this host's publisher keys, which are read anew each time. A result is kept
 * for as long as the keys stay the same.
 *
 * <p>Safe for use by any thread. {@link #verify} waits for the disk.
 */
public final class ReleaseVerifier {
    private static final int MOST_KEYS = 8;
    /** Refused releases that are kept with their manifests. An operator can upload thousands, even with a signature. */
    private static final int MAX_DETAILED = 100;

    private final ContentStore store;
    private final Path folder;
    private final StagingFolder staging;
    private final Supplier<List<String>> allowed;
    private final Object refreshing = new Object(); // held while the keys are read, and no longer
    private final Object parsing = new Object(); // one release at a time, to bound the memory
    private final Map<Digest, Boolean> looks = new ConcurrentHashMap<>();
    private final Map<Digest, VerifiedRelease> verified = new HashMap<>(); // guarded by this
    private String keys = ""; // fingerprint; guarded by this
    private volatile Publishers publishers;

    /**
     * @param folder with the publishers' keys
     * @param staging for files that are looked into
     * @param allowed publishers that the group's settings name now, as {@link Publishers#only}
     */
    public ReleaseVerifier(ContentStore store, Path folder, StagingFolder staging, Supplier<List<String>> allowed) {
        this.store = store;
        this.folder = folder;
        this.staging = staging;
        this.allowed = allowed;
        publishers = Publishers.read(folder).only(allowed.get());
    }

    /** The keys as they were at the last look. */
    public Publishers publishers() {
        return publishers;
    }

    /** Reads the keys again. */
    public Publishers refresh() {
        synchronized (refreshing) { // else a slow call would put older keys in force again
            Publishers now = Publishers.read(folder).only(allowed.get());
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

    /** Whether that content means to be a release; false while it is not held here. */
    public boolean looksLikeRelease(Digest digest) throws IOException {
        Boolean known = looks.get(digest);
        if (known == null && store.size(digest).isPresent()) {
            try (InputStream in = store.open(digest, 0)) {
                known = ReleaseReader.looksLike(in.readNBytes(TarHeader.BLOCK));
            }
            looks.put(digest, known);
        }
        return Boolean.TRUE.equals(known);
    }

    /** The result, if it was verified with the current keys. */
    public synchronized Optional<VerifiedRelease> known(Digest digest) {
        return Optional.ofNullable(verified.get(digest));
    }

    /** Forgets the results of all other releases. */
    public synchronized void keepOnly(Set<Digest> wanted) {
        looks.keySet().retainAll(wanted);
        verified.keySet().retainAll(wanted);
    }

    /**
     * Verifies it, if that was not done yet with the keys of now.
     *
     * @throws RefusedException {@code CONTENT_NOT_HERE}
     * @throws IOException if the disk fails
     */
    public VerifiedRelease verify(Digest digest) throws IOException {
        Publishers with = refresh();
        Optional<VerifiedRelease> known = known(digest);
        if (known.isPresent()) {
            return known.get();
        }
        VerifiedRelease made;
        try (StagingFolder.Folder files = staging.folder();
                InputStream in = store.open(digest, 0)) {
            synchronized (parsing) {
                made = store.parse(digest, () -> verify(digest, in, with, files.path()));
            }
        }
        synchronized (this) {
            if (with.fingerprint().equals(keys)) {
                verified.put(digest, toKeep(made));
            }
        }
        return made;
    }

    private synchronized VerifiedRelease toKeep(VerifiedRelease made) {
        if (made.refused().isEmpty()
                || verified.values().stream()
                                .filter(known -> known.refused().isPresent())
                                .limit(MAX_DETAILED)
                                .count()
                        < MAX_DETAILED) {
            return made;
        }
        Reason why = new Reason(
                made.refused().get().refusal(), "Details are kept for only " + MAX_DETAILED + " refused releases");
        return new VerifiedRelease(made.digest(), Optional.empty(), List.of(), why);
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
            staging.requireSpace(manifest.size(ReleaseContentsCheck::isLookedInto));
            bundles = ReleaseContentsCheck.unpack(reader, manifest, folder, ReleaseContentsCheck::isLookedInto);
        } catch (RefusedException e) {
            refused = Optional.of(e.reason());
        }
        return new VerifiedRelease(digest, Optional.of(manifest), envelope.keys(), signers, refused, bundles);
    }

    /**
     * What a release says it is although no publisher of this host signed it: people who look for it in the list shall
     * find it there, with the reason why it is refused. Nothing is done by it, since {@link VerifiedRelease#required}
     * gives no manifest of what is refused, and what is installed is verified once more before it is parsed. Anybody
     * may upload such a thing, so it is read within the bounds of {@link Envelope#parse}, and little of it is kept,
     * however much it says.
     */
    private static Optional<ReleaseManifest> claimed(Envelope envelope) {
        try {
            return Optional.of(envelope.manifest().brief());
        } catch (ReleaseFormatException e) {
            return Optional.empty(); // it is refused in any case, for the better reason
        }
    }

    private static VerifiedRelease refused(
            Digest digest, Optional<ReleaseManifest> manifest, List<String> keys, RefusedException why) {
        return new VerifiedRelease(
                digest, manifest, keys.stream().limit(MOST_KEYS).toList(), why.reason());
    }
}
