package org.bowline.registry;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ImageRegistry.Mirror;

/** The files that make container engines pull from this host's registry. */
final class Mirrors {

    /** The first line of each file that can have comments. */
    static final String MARK = "# Written by Bowline: pull images from the registry of this host.\n";

    private static final List<String> USUAL = List.of("docker.io", "ghcr.io", "quay.io", "registry.k8s.io");

    private Mirrors() {}

    /** @param address of the registry, with its port */
    static List<Mirror> all(String address, List<CatalogItem> archives) {
        return List.of(
                podman(address, archives),
                containerd(address),
                rancher("k3s", address),
                rancher("rke2", address),
                docker(address));
    }

    /** See containers-registries.conf(5). It has no pattern for all registries. */
    private static Mirror podman(String address, List<CatalogItem> archives) {
        Set<String> registries = new TreeSet<>(USUAL);
        archives.stream()
                .flatMap(archive -> archive.images().stream())
                .flatMap(image -> image.names().stream())
                .forEach(name -> registries.add(name.substring(0, name.indexOf('/'))));
        String block = """

                [[registry]]
                location = "%s"
                [[registry.mirror]]
                location = "%s/%s"
                insecure = true
                """;
        String text = registries.stream()
                .map(registry -> block.formatted(registry, address, Repository.asPath(registry)))
                .collect(Collectors.joining("", MARK, ""));
        return new Mirror(
                "podman",
                "/etc/containers/registries.conf.d/90-bowline.conf",
                text,
                "Write it again after you have uploaded an image of a registry that it does not name.");
    }

    private static Mirror containerd(String address) {
        String text = """
                server = "http://%1$s"

                [host."http://%1$s"]
                capabilities = ["pull", "resolve"]
                """;
        return new Mirror(
                "containerd",
                "/etc/containerd/certs.d/_default/hosts.toml",
                MARK + text.formatted(address),
                "The section of the CRI registry in /etc/containerd/config.toml needs"
                        + " config_path = \"/etc/containerd/certs.d\".");
    }

    private static Mirror rancher(String engine, String address) {
        String text = """
                mirrors:
                  "*":
                    endpoint: ["http://%s"]
                """;
        return new Mirror(
                engine,
                "/etc/rancher/" + engine + "/registries.yaml",
                MARK + text.formatted(address),
                "Restart " + engine + ". It needs version 1.26.15, 1.27.12, 1.28.8, 1.29.3 or later.");
    }

    private static Mirror docker(String address) {
        return new Mirror(
                "docker",
                "/etc/docker/daemon.json",
                "{\"registry-mirrors\": [\"http://" + address + "\"]}\n",
                "Restart Docker. It asks a mirror only for images of docker.io; pull others as " + address
                        + "/quay.io/team/app.");
    }
}
