package org.bowline.driver.container.podman;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.bowline.base.process.FileTree;
import org.bowline.driver.container.manifest.Pod;

/**
 * The folders that the containers of one pod mount.
 *
 * @param own holds what ends with the pod
 * @param claims holds a folder for each claim
 */
record PodVolumes(Pod pod, Path own, Path claims) {
    private static final int FOR_ALL = 0777; // a container may run as any user; the folder above lets only the agent in
    private static final int READABLE = 0755;

    /** Makes them for a pod that starts. */
    void create() throws IOException {
        FileTree.delete(own);
        Files.createDirectories(own);
        for (Map.Entry<String, Pod.Volume> volume : pod.volumes().entrySet()) {
            Path root = root(volume.getKey());
            if (volume.getValue() instanceof Pod.ConfigFiles files) {
                write(root, files);
            } else if (!(volume.getValue() instanceof Pod.HostPath host)) {
                createFolder(root, FOR_ALL);
            } else if (host.create()) {
                createFolder(root, READABLE);
            }
        }
    }

    private Path root(String name) {
        Pod.Volume volume = pod.volumes().get(name);
        if (volume instanceof Pod.HostPath host) {
            return Path.of(host.path());
        }
        return volume instanceof Pod.Claim claim ? claims.resolve(claim.name()) : own.resolve(name);
    }

    private void write(Path root, Pod.ConfigFiles files) throws IOException {
        createFolder(root, READABLE);
        for (Map.Entry<String, String> one : files.base64().entrySet()) {
            Path file = root.resolve(one.getKey());
            createFolder(Objects.requireNonNull(file.getParent()), READABLE);
            Files.write(file, Base64.getDecoder().decode(one.getValue()));
            if (files.group() >= 0) {
                Files.setAttribute(file, "unix:gid", files.group());
            }
            Files.setAttribute(file, "unix:mode", files.mode());
        }
    }

    private static void createFolder(Path folder, int mode) throws IOException {
        if (!Files.exists(folder)) {
            createFolder(Objects.requireNonNull(folder.getParent()), READABLE);
            Files.setAttribute(Files.createDirectory(folder), "unix:mode", mode);
        }
    }

    /** The option of {@code podman run} for one mount. */
    String option(Pod.Mount mount) throws IOException {
        Pod.Volume volume = pod.volumes().get(mount.volume());
        boolean readOnly = mount.readOnly() || volume instanceof Pod.ConfigFiles;
        String relabel = volume instanceof Pod.HostPath ? "" : ",z"; // for SELinux, but never the host's own files
        return "--volume=" + source(mount) + ":" + mount.path() + (readOnly ? ":ro" : ":rw") + relabel;
    }

    /** A container may have put a link into its volume, to get the host's files at its next start. */
    private Path source(Pod.Mount mount) throws IOException {
        Path source = root(mount.volume());
        if (mount.subPath().isEmpty()) {
            return source;
        }
        for (Path part : Path.of(mount.subPath())) {
            source = source.resolve(part);
            if (Files.isSymbolicLink(source)) {
                throw new IOException("the subPath " + mount.subPath() + " is a link");
            }
            createFolder(source, FOR_ALL);
        }
        return source;
    }
}
