package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.bowline.base.archive.TarReader;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.cli.CliException;

/** Downloads the content of a Kubernetes bundle from the official releases. Not thread-safe. */
final class KubernetesReleases {
    /** A sentence for error messages. */
    static final String LIST = "The versions are listed at https://kubernetes.io/releases/";

    private static final String INGRESS = "traefik";
    private static final String REGISTRY = "registry.k8s.io";

    private final Downloader downloader;
    private final Workspace workspace;
    private final String architecture;
    private final Map<String, Path> programs = new HashMap<>();

    /**
     * One file of a release.
     *
     * @param base the URL of the release's directory, with a trailing slash
     * @param file the name of a program, or of a gzipped tar archive that contains programs in any directory
     * @param checksums the name of the published checksum file
     * @param fix what the user should do if the release does not exist
     */
    private record Asset(String base, String file, String checksums, String fix, List<String> programs) {}

    KubernetesReleases(Downloader downloader, Workspace workspace, String architecture) {
        this.downloader = downloader;
        this.workspace = workspace;
        this.architecture = architecture;
    }

    /**
     * Downloads and verifies all programs and images. Blocks on the network.
     *
     * @param chosen the versions that replace the defaults
     */
    KubernetesBundle collect(String version, Map<Component, String> chosen) throws IOException {
        Function<Component, String> versions =
                component -> chosen.getOrDefault(component, component.defaultVersion(version));
        // Everything small comes first, so that a wrong version fails before the large downloads begin.
        List<Asset> assets = assets(version, versions);
        Map<Asset, String> hashes = new HashMap<>();
        for (Asset asset : assets) {
            hashes.put(asset, publishedHash(asset));
        }
        ImageLayout layout = new ImageLayout(workspace);
        String pause = pull(layout, "pause", versions.apply(Component.PAUSE));
        String dns = pull(layout, "coredns/coredns", "v" + versions.apply(Component.COREDNS));
        for (Asset asset : assets) {
            download(asset, Objects.requireNonNull(hashes.get(asset)));
        }
        String ingress = new ProgramImage(workspace, layout, architecture)
                .add(INGRESS, Objects.requireNonNull(programs.remove(INGRESS)), List.of());
        Map<Component, String> all = Stream.of(Component.values()).collect(Collectors.toMap(one -> one, versions));
        return new KubernetesBundle(version, architecture, all, programs, layout, pause, dns, ingress);
    }

    private List<Asset> assets(String version, Function<Component, String> versions) {
        List<Asset> assets = new ArrayList<>();
        String base = "https://dl.k8s.io/release/v" + version + "/bin/linux/" + architecture + "/";
        String fix = "Check that Kubernetes " + version + " exists. " + LIST;
        KubernetesManifest.REQUIRED.stream()
                .filter(name -> name.startsWith("kube"))
                .forEach(name -> assets.add(new Asset(base, name, name + ".sha256", fix, List.of(name))));
        assets.add(asset(
                Component.ETCD,
                versions,
                "https://github.com/etcd-io/etcd/releases/download/v{version}/",
                "etcd-v{version}-linux-{arch}.tar.gz",
                "SHA256SUMS",
                List.of("etcd", "etcdctl", "etcdutl")));
        assets.add(asset(
                Component.CONTAINERD,
                versions,
                "https://github.com/containerd/containerd/releases/download/v{version}/",
                "containerd-static-{version}-linux-{arch}.tar.gz",
                "{file}.sha256sum",
                List.of("containerd", "containerd-shim-runc-v2", "ctr")));
        assets.add(asset(
                Component.RUNC,
                versions,
                "https://github.com/opencontainers/runc/releases/download/v{version}/",
                "runc.{arch}",
                "runc.sha256sum",
                List.of("runc")));
        assets.add(asset(
                Component.CNI,
                versions,
                "https://github.com/containernetworking/plugins/releases/download/v{version}/",
                "cni-plugins-linux-{arch}-v{version}.tgz",
                "{file}.sha256",
                List.of("bridge", "host-local", "loopback", "portmap")));
        assets.add(asset(
                Component.HELM,
                versions,
                "https://get.helm.sh/",
                "helm-v{version}-linux-{arch}.tar.gz",
                "{file}.sha256sum",
                List.of("helm")));
        assets.add(asset(
                Component.TRAEFIK,
                versions,
                "https://github.com/traefik/traefik/releases/download/v{version}/",
                "traefik_v{version}_linux_{arch}.tar.gz",
                "traefik_v{version}_checksums.txt",
                List.of(INGRESS)));
        return assets;
    }

    private Asset asset(
            Component component,
            Function<Component, String> versions,
            String base,
            String file,
            String checksums,
            List<String> names) {
        String version = versions.apply(component);
        String name = file.replace("{version}", version).replace("{arch}", architecture);
        String fix = "Check that version " + version + " exists, or choose another with " + component.option();
        return new Asset(
                base.replace("{version}", version),
                name,
                checksums.replace("{file}", name).replace("{version}", version),
                fix,
                names);
    }

    /**
     * Finds an asset's hash in its checksum file. That is either a bare hash, or the output of sha256sum for any number
     * of files, possibly within a PGP signature.
     */
    private String publishedHash(Asset asset) throws IOException {
        URI url = downloader.locate(asset.base() + asset.checksums());
        try (Downloader.Response response = downloader.get(url, Map.of())) {
            String text = new String(response.requireOk(asset.fix()).bytes(), StandardCharsets.UTF_8);
            String named = "[ \\t]+\\*?(?:\\S*/)?" + Pattern.quote(asset.file());
            Matcher hash = Pattern.compile("(?m)^([0-9a-f]{64})(?:" + named + ")?\\s*$")
                    .matcher(text);
            if (!hash.find()) {
                throw CliException.preconditionFailed(
                        url + " has no checksum for " + asset.file(),
                        "Check that the release supports " + architecture + ", and that no proxy replaces the file");
            }
            return hash.group(1);
        }
    }

    private void download(Asset asset, String sha256) throws IOException {
        Path file = workspace.newFile();
        try (Downloader.Response response = downloader.get(downloader.locate(asset.base() + asset.file()), Map.of())) {
            response.requireOk(asset.fix()).save(asset.file(), sha256, file);
        }
        if (asset.file().endsWith("gz")) {
            extract(asset, file);
            Files.delete(file);
        } else {
            programs.put(asset.programs().get(0), file);
        }
        for (String name : asset.programs()) {
            if (programs.containsKey(name)) {
                ElfFile.require(name + " from " + asset.base() + asset.file(), programs.get(name), architecture);
            } else if (KubernetesManifest.REQUIRED.contains(name) || name.equals(INGRESS)) {
                throw CliException.preconditionFailed(
                        asset.file() + " does not contain " + name, "Choose another version of this component");
            }
        }
    }

    private void extract(Asset asset, Path archive) throws IOException {
        try (InputStream file = Files.newInputStream(archive);
                InputStream in = new GZIPInputStream(file, 64 << 10)) {
            TarReader tar = new TarReader(in, problem -> new IOException(asset.file() + " " + problem));
            for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
                String name = next.get().path().substring(next.get().path().lastIndexOf('/') + 1);
                if (next.get().type() == TarReader.Type.FILE && asset.programs().contains(name)) {
                    Path program = workspace.newFile();
                    try (OutputStream out = Files.newOutputStream(program)) {
                        tar.copy(out);
                    }
                    programs.put(name, program);
                }
            }
        }
    }

    /**
     * Pulls an image, and returns its name in the bundle. The tag includes the architecture, because the registry at
     * the site serves the latest upload of a tag: a bundle for other hosts must not replace a running cluster's images.
     */
    private String pull(ImageLayout layout, String repository, String tag) throws IOException {
        String name = REGISTRY + "/" + repository + ":" + tag + "-" + architecture;
        RegistryClient client = new RegistryClient(Registry.anonymous(downloader, REGISTRY), workspace, repository);
        layout.addImage(name, client.pull(tag, architecture, layout));
        return name;
    }
}
