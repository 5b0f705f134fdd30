package org.bowline.registry;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bowline.api.content.CatalogItem;
import org.bowline.base.hash.Sha256;
import org.bowline.registry.api.ImageRegistry.Mirror;

/** Generates the configuration files that make container engines pull from this host's registry. */
final class EngineConfigs {

    private static final String MARK = "# Written by Bowline. If you edit this file, Bowline will not overwrite it. ";

    private static final List<String> DEFAULT_REGISTRIES =
            List.of("docker.io", "ghcr.io", "quay.io", "registry.k8s.io");

    private static final int MAX_REGISTRIES = 100; // limit for podman's file; the newest archives take priority

    private EngineConfigs() {}

    /** Prepends a comment with a hash of the text, so that edits by the operator can be detected. */
    private static String marked(String text) {
        return MARK + Sha256.hex(text.getBytes(StandardCharsets.ISO_8859_1)).substring(0, 8) + "\n" + text;
    }

    /** Returns whether a file is unchanged since Bowline wrote it. */
    static boolean isUnchanged(String file) {
        return file.equals(marked(file.substring(file.indexOf('\n') + 1)));
    }

    /** @param address the address of the registry, including the port */
    static List<Mirror> all(String address, List<CatalogItem> archives) {
        return List.of(podman(address, archives), containerd(address), docker(address));
    }

    /** See containers-registries.conf(5). The format has no wildcard that matches all registries. */
    private static Mirror podman(String address, List<CatalogItem> archives) {
        Set<String> registries = new TreeSet<>(DEFAULT_REGISTRIES);
        archives.stream()
                .flatMap(archive -> archive.images().stream())
                .flatMap(image -> image.names().stream())
                .map(name -> name.substring(0, name.indexOf('/')))
                .distinct()
                .limit(MAX_REGISTRIES)
                .forEach(registries::add);
        String block = """

                [[registry]]
                location = "%s"
                [[registry.mirror]]
                location = "%s/%s"
                insecure = true
                """;
        String text = registries.stream()
                .map(registry -> block.formatted(registry, address, Repository.asPath(registry)))
                .collect(Collectors.joining());
        return new Mirror(
                "podman",
                "/etc/containers/registries.conf.d/90-bowline.conf",
                marked(text),
                "This file overrides your own settings for the registries it lists."
                        + " Regenerate it after you upload an image from another registry.");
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
                marked(text.formatted(address)),
                "The CRI registry section in /etc/containerd/config.toml must contain"
                        + " config_path = \"/etc/containerd/certs.d\"."
                        + " Registries that have no directory under that path are no longer contacted.");
    }

    private static Mirror docker(String address) {
        return new Mirror(
                "docker",
                "/etc/docker/daemon.json",
                "{\"registry-mirrors\": [\"http://" + address + "\"]}\n",
                "Restart Docker. Docker uses mirrors only for docker.io; pull other images as " + address
                        + "/quay.io/team/app.");
    }
}
