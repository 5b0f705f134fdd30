package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.base.archive.TarReader;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.model.NodePaths;

/**
 * Reads Kubernetes bundles from the content store, and unpacks their programs. Calls block on disk I/O.
 *
 * @param catalog returns the images in a content item
 */
public record Bundles(ContentStore store, Function<Digest, List<Image>> catalog, NodePaths paths) {
    private static final String IMAGES = "images.json";
    private static final Pattern CONTROL_PLANE_ONLY =
            Pattern.compile("etcd.*|helm|kubectl|kube-(apiserver|controller-manager|scheduler)");

    /** An unpacked bundle. */
    public record Programs(Digest content, KubernetesManifest manifest, Path directory) {}

    private static RefusedException invalid(String problem) {
        return new RefusedException(Refusal.KUBERNETES_BUNDLE_INVALID, "The bundle " + problem);
    }

    /**
     * Returns the manifest of a bundle.
     *
     * @throws RefusedException {@code KUBERNETES_BUNDLE_INVALID} or {@code CONTENT_NOT_HERE}
     */
    public KubernetesManifest read(Digest content) throws IOException {
        Path unpacked = directory(content).resolve(KubernetesManifest.FILE);
        if (Files.exists(unpacked)) {
            return KubernetesManifest.parse(Files.readAllBytes(unpacked));
        }
        try (InputStream in = store.open(content, 0)) {
            return store.parse(content, () -> KubernetesManifest.read(in, Bundles::invalid));
        }
    }

    /** Returns the images of a bundle. Once it is unpacked, a node can start without the catalog. */
    public SystemImages images(Digest content) throws IOException {
        Path unpacked = directory(content).resolve(IMAGES);
        return Files.exists(unpacked)
                ? Json.read(Files.readAllBytes(unpacked), SystemImages.class)
                : SystemImages.of(read(content), catalog.apply(content));
    }

    /** Unpacks the programs that a role needs, unless that was done before. A power cut cannot leave partial files. */
    Programs unpack(Digest content, NodeRole role) throws IOException {
        KubernetesManifest manifest = read(content);
        Path directory = directory(content);
        if (!Files.isDirectory(directory)) {
            Path partial = FileTree.stage(directory);
            AtomicFiles.replace(partial.resolve(IMAGES), Json.bytes(images(content)));
            try (InputStream in = store.open(content, 0)) {
                TarReader tar = new TarReader(in, Bundles::invalid);
                for (var next = tar.next(); next.isPresent(); next = tar.next()) {
                    String name = next.get().path().replaceFirst("^" + KubernetesManifest.BIN, "");
                    KubernetesManifest.Program program = manifest.programs().get(name);
                    if (program != null
                            && (role == NodeRole.CONTROL_PLANE
                                    || !CONTROL_PLANE_ONLY.matcher(name).matches())) {
                        write(tar.content(), program, partial.resolve(name));
                    }
                }
            }
            AtomicFiles.replace(partial.resolve(KubernetesManifest.FILE), manifest.toJson());
            AtomicFiles.move(partial, directory);
        }
        return new Programs(content, manifest, directory);
    }

    private static void write(InputStream in, KubernetesManifest.Program program, Path file) throws IOException {
        AtomicFiles.replace(
                file,
                out -> {
                    if (!Sha256.copy(in, program.size(), out).equals(program.sha256())) {
                        throw invalid("is corrupt: " + file.getFileName() + " does not match its hash");
                    }
                },
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Atomically points {@link NodePaths#bin} at the programs. */
    void activate(Programs programs) throws IOException {
        if (!Files.isSymbolicLink(paths.bin())
                || !Files.readSymbolicLink(paths.bin()).equals(programs.directory())) {
            Path link = paths.root().resolve("bin.new");
            Files.deleteIfExists(link);
            AtomicFiles.move(Files.createSymbolicLink(link, programs.directory()), paths.bin());
        }
    }

    private Path directory(Digest content) {
        return paths.node().resolve("programs").resolve(content.hex());
    }
}
