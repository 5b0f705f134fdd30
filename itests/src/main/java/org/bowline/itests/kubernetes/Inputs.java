package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.itests.ExternalProgram;

/**
 * Locates the files that Kubernetes tests need. The system property {@code bowline.checkout} names the source tree, and
 * {@code kubernetes.bundles} names the output directory of {@code itests/kubernetes-bundles}. If a file is missing from
 * that directory, the script is run first, which takes minutes and needs a package source.
 */
public final class Inputs {
    /** The Kubernetes version that is used unless a test needs another one. */
    public static final String VERSION = "1.34.3";

    /** The version from which upgrades start. */
    public static final String PREVIOUS_VERSION = "1.33.4";

    /** The name of the image in {@link #busybox}. */
    public static final String BUSYBOX_IMAGE = "example.com/busybox:1";

    private Inputs() {}

    /** The Kubernetes bundle of the given version. */
    public static Path bundle(String version) throws IOException {
        return built("kubernetes-" + version + "-amd64.tar");
    }

    /** An image archive that contains {@link #BUSYBOX_IMAGE}. */
    public static Path busybox() throws IOException {
        return built("busybox.tar");
    }

    /** @param name {@code kubectl}, {@code helm} or {@code kubeadm} */
    public static Path program(String name) throws IOException {
        return built("bin/" + name);
    }

    /** One of the outputs of {@code itests/application-packages}, such as {@code guestbook-1.0.0.tar}. */
    public static synchronized Path application(String name) throws IOException {
        program("helm"); // the script needs it
        Path directory = directory();
        if (Files.notExists(directory.resolve(name))) {
            ExternalProgram.run(checkout("itests/application-packages").toString(), directory.toString());
        }
        return directory.resolve(name);
    }

    /** Resolves a path relative to the root of the source tree. */
    public static Path checkout(String path) {
        return Path.of(System.getProperty("bowline.checkout"), path)
                .toAbsolutePath()
                .normalize();
    }

    private static Path directory() {
        String configured = System.getProperty("kubernetes.bundles", "");
        return configured.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".cache/bowline/kubernetes")
                : Path.of(configured).toAbsolutePath();
    }

    private static synchronized Path built(String name) throws IOException {
        Path directory = directory();
        if (Files.notExists(directory.resolve(name))) {
            System.out.println("Building the Kubernetes bundles in " + directory);
            ExternalProgram.run(checkout("itests/kubernetes-bundles").toString(), directory.toString());
        }
        return directory.resolve(name);
    }
}
