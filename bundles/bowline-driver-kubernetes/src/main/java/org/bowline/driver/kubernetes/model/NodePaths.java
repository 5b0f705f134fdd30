package org.bowline.driver.kubernetes.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.bowline.base.file.AtomicFiles;

/**
 * The files of a node. Only {@link #root} survives a reboot. Configuration and certificates are generated again in
 * {@link #RUN}, so they cannot be stale or damaged by a power cut.
 *
 * @param root the module's data directory
 */
public record NodePaths(Path root) {
    public static final Path RUN = Path.of("/run/bowline-kubernetes");

    /** Configuration files, certificates and keys. Only root can read them. */
    public static final Path CONFIG = RUN.resolve("config");

    /** The kubeconfig with all permissions, which only control-plane nodes have. */
    public static final Path ADMIN_KUBECONFIG = CONFIG.resolve("admin.conf");

    /** The directory that the CoreDNS pod mounts. */
    public static final Path DNS = RUN.resolve("dns");

    /** The socket and state of containerd. The directory exists only while containers may be running. */
    public static final Path RUNTIME = RUN.resolve("runtime");

    /** The state of runc, with one directory for each container. */
    public static final Path RUNC = RUNTIME.resolve("runc/k8s.io");

    /** The kubelet's default directory, which CSI drivers and monitoring agents expect. */
    public static final Path KUBELET = Path.of("/var/lib/kubelet");

    /** Returns the directory that exists while this host is a node. */
    public Path node() {
        return root.resolve("node");
    }

    /** Returns the directory of the CNI plug-ins. It is not in {@link #RUN}, which often forbids programs. */
    public Path cni() {
        return node().resolve("cni");
    }

    /** Returns etcd's data directory. */
    public Path etcd() {
        return node().resolve("etcd");
    }

    /** Returns the API server's current audit log. The rotated files are beside it. */
    public Path auditLog() {
        return node().resolve("daemons/kube-apiserver/audit.log");
    }

    /** Returns the file with the cluster's keys, which only control-plane nodes have. */
    public Path keys() {
        return node().resolve("keys.json");
    }

    /**
     * Returns the file in which the CNI plug-in records the last address that it has given to a pod. Its directory also
     * has one file for each address in use.
     */
    public Path lastPodAddress() {
        return node().resolve("ipam/bowline/last_reserved_ip.0");
    }

    /** Returns the symbolic link to the current programs. Containers outlive an upgrade, so they must use this path. */
    public Path bin() {
        return root.resolve("bin");
    }

    /** Atomically writes a file under {@link #CONFIG}, unless it already has that content. */
    public static void writeConfig(String name, String text) throws IOException {
        Path file = CONFIG.resolve(name);
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Files.createDirectories(RUN);
            Files.createDirectories(
                    file.getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            AtomicFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Like {@link #writeConfig}, for the file that CoreDNS imports. It does not run as root. */
    public static void writeForDns(String text) throws IOException {
        Path file = DNS.resolve("forward");
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Files.setPosixFilePermissions(Files.createDirectories(DNS), PosixFilePermissions.fromString("rwxr-xr-x"));
            Path next = Files.writeString(DNS.resolve("forward.next"), text);
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
