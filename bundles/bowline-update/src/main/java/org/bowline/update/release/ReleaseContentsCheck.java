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
import org.bowline.base.release.Names;
import org.bowline.base.release.ProductDescriptor;
import org.bowline.base.release.ReleaseFormatException;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.release.ReleaseReader;
import org.jspecify.annotations.Nullable;

/** Compares files with the manifest, once their hashes were verified. */
public final class ReleaseContentsCheck {
    private static final int LONGEST_DETAIL = 1000; // characters; a publisher may sign anything

    private ReleaseContentsCheck() {}

    /** What to answer for a file that is no release at all. */
    static RefusedException notARelease(ReleaseFormatException e) {
        return new RefusedException(Refusal.NOT_A_RELEASE, "It " + e.getMessage(), e);
    }

    /** Whether that file must be at hand to compare what a release says with what it holds. */
    static boolean isLookedInto(ReleaseManifest.Entry file) {
        return file.ofRepository() || file.path().equals(ReleaseManifest.HOME + ProductDescriptor.FILE);
    }

    /** Bytes that a host unpacks of a release, at most. */
    public static long unpacked(ReleaseManifest manifest) {
        return manifest.size(file -> file.ofHome() || isLookedInto(file));
    }

    /**
     * Unpacks a release, and verifies that all of it is as its manifest says.
     *
     * @param kept which files are written; those that are {@link #isLookedInto} must be
     * @return its OSGi bundles, by path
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
            throw new RefusedException(Refusal.RELEASE_TAMPERED, "It " + e.getMessage(), e);
        }
        return check(manifest, folder);
    }

    /**
     * That names and versions of jars, the feature repository, and the version of a whole agent, are what the manifest
     * says.
     *
     * @throws RefusedException {@code RELEASE_MISMATCH}
     */
    private static Map<String, BundleIdentity> check(ReleaseManifest manifest, Path folder) throws IOException {
        Map<String, BundleIdentity> bundles = new HashMap<>(); // thousands of features may name one jar
        for (ReleaseManifest.Feature feature : manifest.features()) {
            for (ReleaseManifest.BundleFile bundle : feature.bundles()) {
                BundleIdentity found = bundles.get(bundle.path());
                if (found == null) {
                    found = jar(bundle, folder);
                    bundles.put(bundle.path(), found);
                }
                if (!found.is(bundle)) {
                    String is = found.symbolicName().isEmpty()
                            ? "no OSGi bundle"
                            : found.symbolicName() + " " + found.version();
                    throw mismatch(
                            "%s is %s, signed as %s %s"
                                    .formatted(bundle.path(), is, bundle.symbolicName(), bundle.version()),
                            null);
                }
            }
        }
        if (manifest.bringsAgent()) {
            requireProduct(manifest.product(), folder.resolve(ReleaseManifest.HOME));
        }
        if (!manifest.features().isEmpty()) {
            try {
                FeatureXml.read(folder.resolve(Names.pathOf(manifest.repository())))
                        .requireSame(manifest);
            } catch (IOException | IllegalArgumentException e) {
                throw mismatch("The feature repository: " + e.getMessage(), e);
            }
        }
        return bundles;
    }

    private static void requireProduct(String version, Path home) throws RefusedException {
        try {
            ProductDescriptor found = ProductDescriptor.read(home.resolve(ProductDescriptor.FILE));
            if (!found.version().equals(version)) {
                throw mismatch("The agent in it is " + found.version() + ", signed as " + version, null);
            }
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw mismatch("The agent in it: " + e.getMessage(), e);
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
        String detail = found.length() <= LONGEST_DETAIL ? found : found.substring(0, LONGEST_DETAIL) + "…";
        return new RefusedException(Refusal.RELEASE_MISMATCH, detail, cause);
    }
}
