package org.bowline.driver.kubernetes.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bowline.driver.kubernetes.model.NodePaths;

/**
 * Runs the bundle's kubectl, which matches the server's version. Its files are stored beside the kubeconfig. Calls
 * block for up to a minute.
 */
public record Kubectl(Path program, Path kubeconfig) {
    /** Returns the kubectl of a control-plane node, which has all permissions. */
    public static Kubectl of(NodePaths paths) {
        return new Kubectl(paths.bin().resolve("kubectl"), NodePaths.ADMIN_KUBECONFIG);
    }

    /** Applies YAML documents on the server, and overwrites conflicting fields. */
    public void apply(String manifest) throws IOException {
        Path file = Files.createTempFile(kubeconfig.getParent(), "applied", ".yaml");
        try {
            Files.writeString(file, manifest);
            run(
                    "apply",
                    "--server-side",
                    "--force-conflicts",
                    "--validate=false",
                    "--field-manager=bowline",
                    "--filename=" + file);
        } finally {
            Files.delete(file);
        }
    }

    /** Cordons a node and evicts its pods. Fails if they have not stopped after 20 s. Can be repeated. */
    public void drain(String node) throws IOException {
        run(
                "drain",
                node,
                "--ignore-daemonsets",
                "--delete-emptydir-data",
                "--force",
                "--timeout=20s",
                "--skip-wait-for-delete-timeout=120");
    }

    private void run(String... arguments) throws IOException {
        Stream<String> options =
                Stream.of("--kubeconfig=" + kubeconfig, "--cache-dir=" + kubeconfig.resolveSibling("cache"));
        HostPrograms.run(program, Stream.concat(options, Stream.of(arguments)).toArray());
    }
}
