package org.bowline.update.release;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.release.AgentDescriptor;
import org.bowline.base.release.Names;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.jspecify.annotations.Nullable;

/** Checks that a release's files match its manifest. Runs after their hashes have been verified. */
public final class ReleaseContentsCheck {
    private static final int MAX_DETAIL_LENGTH = 1000; // characters; the text comes from the release

    private ReleaseContentsCheck() {}

    /** Returns the refusal for a file that is not a valid release. */
    static RefusedException notARelease(ReleaseFormatException e) {
        return new RefusedException(Refusal.NOT_A_RELEASE, "The file " + e.getMessage(), e);
    }

    /** Returns whether the file must be unpacked in order to compare the release's contents with its manifest. */
    static boolean needsInspection(ReleaseManifest.Entry file) {
        return file.belongsToRepository() || file.path().equals(ReleaseManifest.AGENT_PREFIX + AgentDescriptor.FILE);
    }

    /** Returns the maximum number of bytes that a host unpacks from the release. */
    public static long unpacked(ReleaseManifest manifest) {
        return manifest.size(file -> file.belongsToAgent() || needsInspection(file));
    }

    /**
     * Unpacks a release and verifies that it matches its manifest.
     *
     * @param kept selects the files to write; must include all files for which {@link #needsInspection} is true
     * @return the release's OSGi bundles, by path
     * @throws RefusedException {@code RELEASE_TAMPERED}, {@code RELEASE_MISMATCH}
     */
    static Map<String, BundleIdentity> unpack(
            ReleaseReader reader, ReleaseManifest manifest, Path folder, Predicate<ReleaseManifest.Entry> kept)
            throws IOException {
        try {
            reader.files(manifest, file -> {
                if (!kept.test(file)) {
                    return OutputStream.nullOutputStream();
                }
                Path target = folder.resolve(file.path());
                Files.createDirectories(target.getParent());
                return Files.newOutputStream(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            });
        } catch (ReleaseFormatException e) {
            throw new RefusedException(Refusal.RELEASE_TAMPERED, "The release " + e.getMessage(), e);
        }
        return check(manifest, folder);
    }

    /**
     * Checks the names and versions of the jars, the feature repository and the agent version against the manifest.
     *
     * @throws RefusedException {@code RELEASE_MISMATCH}
     */
    private static Map<String, BundleIdentity> check(ReleaseManifest manifest, Path folder) throws IOException {
        Map<String, BundleIdentity> bundles = new HashMap<>(); // thousands of features may share one jar
        for (ReleaseManifest.Feature feature : manifest.features()) {
            for (ReleaseManifest.BundleFile bundle : feature.bundles()) {
                BundleIdentity found = bundles.get(bundle.path());
                if (found == null) {
                    found = jar(bundle, folder);
                    bundles.put(bundle.path(), found);
                }
                if (!found.matches(bundle)) {
                    String actual = found.symbolicName().isEmpty()
                            ? "not an OSGi bundle"
                            : found.symbolicName() + " " + found.version();
                    throw mismatch(
                            "%s is %s, but was signed as %s %s"
                                    .formatted(bundle.path(), actual, bundle.symbolicName(), bundle.version()),
                            null);
                }
            }
        }
        if (manifest.containsAgent()) {
            requireAgent(manifest.product(), folder.resolve(ReleaseManifest.AGENT_PREFIX));
        }
        if (!manifest.features().isEmpty()) {
            try {
                FeatureXml.read(folder.resolve(Names.pathOf(manifest.repository())))
                        .requireSame(manifest);
            } catch (IOException | IllegalArgumentException e) {
                throw mismatch("Invalid feature repository: " + e.getMessage(), e);
            }
        }
        return bundles;
    }

    private static void requireAgent(String version, Path home) throws RefusedException {
        try {
            AgentDescriptor found = AgentDescriptor.read(home.resolve(AgentDescriptor.FILE));
            if (!found.version().equals(version)) {
                throw mismatch(
                        "The release contains agent version " + found.version() + ", but was signed as " + version,
                        null);
            }
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw mismatch("Cannot read the agent in the release: " + e.getMessage(), e);
        }
    }

    private static BundleIdentity jar(ReleaseManifest.BundleFile bundle, Path folder) throws RefusedException {
        try {
            return BundleIdentity.of(folder.resolve(bundle.path()));
        } catch (IOException e) {
            throw mismatch(bundle.path() + ": " + e.getMessage(), e);
        }
    }

    private static RefusedException mismatch(String found, @Nullable Exception cause) {
        String detail = found.length() <= MAX_DETAIL_LENGTH ? found : found.substring(0, MAX_DETAIL_LENGTH) + "…";
        return new RefusedException(Refusal.RELEASE_MISMATCH, detail, cause);
    }
}
