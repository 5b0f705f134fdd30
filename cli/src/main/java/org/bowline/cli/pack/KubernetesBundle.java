package org.bowline.cli.pack;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.bowline.base.hash.Sha256;
import org.bowline.base.kubernetes.KubernetesManifest;

/**
 * The content of a Kubernetes bundle before it is written. {@link KubernetesManifest} describes the format.
 *
 * @param versions the versions that are known, which include that of etcd
 * @param programs the files by program name
 */
record KubernetesBundle(
        String version,
        String architecture,
        Map<Component, String> versions,
        Map<String, Path> programs,
        ImageLayout images,
        String pauseImage,
        String dnsImage,
        String ingressImage) {

    /** Writes the bundle. The same content always gives the same bytes. */
    void writeTo(OutputStream out) throws IOException {
        Map<String, KubernetesManifest.Program> listed = new HashMap<>();
        for (Map.Entry<String, Path> program : programs.entrySet()) {
            Path file = program.getValue();
            listed.put(program.getKey(), new KubernetesManifest.Program(Files.size(file), Sha256.hex(file)));
        }
        Map<String, String> byName = new HashMap<>();
        versions.forEach((component, number) -> byName.put(component.key(), number));
        var manifest =
                new KubernetesManifest(version, architecture, byName, listed, pauseImage, dnsImage, ingressImage);
        TarWriter tar = new TarWriter(out);
        tar.addFile(KubernetesManifest.FILE, manifest.toJson());
        for (String name : manifest.programs().keySet()) {
            tar.addProgram(KubernetesManifest.BIN + name, Objects.requireNonNull(programs.get(name)));
        }
        images.writeTo(tar);
        tar.finish();
    }
}
