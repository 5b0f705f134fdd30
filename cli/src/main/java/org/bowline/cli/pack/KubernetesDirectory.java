package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.cli.CliException;

/**
 * Takes the content of a Kubernetes bundle from a directory of programs.
 *
 * @param log receives warnings
 */
record KubernetesDirectory(Path directory, Workspace workspace, PrintStream log) {
    private static final String PAUSE = "pause";
    private static final String DNS = "coredns";
    private static final String INGRESS = "traefik";

    /**
     * Checks the programs and builds the images.
     *
     * @param etcdVersion the version that the user specified; required if this machine cannot run the programs
     */
    KubernetesBundle collect(String version, String architecture, Optional<String> etcdVersion) throws IOException {
        Map<String, Path> programs = programs(architecture);
        Map<Component, String> versions = new EnumMap<>(Component.class);
        String etcd;
        if (LocalPrograms.canRun(architecture)) {
            reportedVersion("kubelet", "Kubernetes v", Optional.of(version));
            etcd = reportedVersion("etcd", "etcd Version: ", etcdVersion);
            versions.putAll(otherVersions());
        } else {
            etcd = etcdVersion.orElseThrow(() -> CliException.usage(
                    "This machine cannot run etcd for linux/" + architecture + " to find out its version",
                    "Specify the version with --etcd-version"));
            log.println("Warning: this machine cannot run programs for linux/" + architecture
                    + ", so the versions of the kubelet and etcd are not checked.");
        }
        versions.put(Component.ETCD, etcd);
        ImageLayout layout = new ImageLayout(workspace);
        ProgramImage images = new ProgramImage(workspace, layout, architecture);
        // Distributions package catatonit instead of the pause program. It needs an option to act as one.
        boolean catatonit = file(PAUSE).toRealPath().endsWith("catatonit");
        String pause = images.add(PAUSE, file(PAUSE), catatonit ? List.of("-P") : List.of());
        String dns = images.add(DNS, file(DNS), List.of());
        String ingress = "";
        if (Files.isRegularFile(file(INGRESS))) {
            ingress = images.add(INGRESS, file(INGRESS), List.of());
        } else {
            log.println(
                    "Warning: " + directory + " does not contain traefik, so the cluster will not serve Ingresses.");
        }
        warnIfPortmapIsOld();
        return new KubernetesBundle(version, architecture, versions, programs, layout, pause, dns, ingress);
    }

    /** Distributions build the plug-ins without a version, so this looks for the name of portmap's nftables table. */
    private void warnIfPortmapIsOld() throws IOException {
        try (InputStream in = Files.newInputStream(file("portmap"))) {
            if (!new String(in.readNBytes(32 << 20), StandardCharsets.ISO_8859_1).contains("cni_hostport")) {
                log.println(
                        "Warning: portmap does not support nftables, so pods with a hostPort will not start. Use newer CNI plug-ins.");
            }
        }
    }

    /** Returns the versions that the programs report. They only describe an upgrade, so a missing one is no error. */
    private Map<Component, String> otherVersions() {
        Map<Component, List<String>> commands = Map.of(
                Component.CONTAINERD, List.of(file("containerd").toString(), "--version"),
                Component.RUNC, List.of(file("runc").toString(), "--version"),
                Component.CNI, List.of(file("bridge").toString()),
                Component.HELM, List.of(file("helm").toString(), "version", "--short"),
                Component.COREDNS, List.of(file(DNS).toString(), "-version"));
        Map<Component, String> versions = new EnumMap<>(Component.class);
        commands.forEach((component, command) -> {
            try {
                String output = LocalPrograms.output(workspace, command.toArray(String[]::new));
                Matcher version = KubernetesManifest.VERSION.matcher(
                        output.lines().findFirst().orElse(""));
                if (version.find()) {
                    versions.put(component, version.group());
                }
            } catch (IOException e) {
                log.println("Warning: the version of " + component.key() + " is unknown: " + e.getMessage());
            }
        });
        return versions;
    }

    private Path file(String name) {
        return directory.toAbsolutePath().resolve(name);
    }

    private Map<String, Path> programs(String architecture) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw CliException.notFound("Directory not found: " + directory, "Check the path");
        }
        List<String> missing = Stream.concat(KubernetesManifest.REQUIRED.stream(), Stream.of(DNS, PAUSE))
                .filter(name -> !Files.isRegularFile(file(name)))
                .toList();
        if (!missing.isEmpty()) {
            throw CliException.notFound(
                    directory + " does not contain " + String.join(", ", missing),
                    "Add these programs, or symbolic links to them");
        }
        Map<String, Path> programs = new TreeMap<>();
        Stream.concat(KubernetesManifest.REQUIRED.stream(), KubernetesManifest.OPTIONAL.stream())
                .filter(name -> Files.isRegularFile(file(name)))
                .forEach(name -> programs.put(name, file(name)));
        for (Path program : programs.values()) {
            ElfFile.require(program.toString(), program, architecture);
        }
        return programs;
    }

    /** Returns the version that a program prints after the prefix, without any suffix such as {@code +dfsg1}. */
    private String reportedVersion(String name, String prefix, Optional<String> expected) throws IOException {
        String output = LocalPrograms.output(workspace, file(name).toString(), "--version");
        Matcher version =
                Pattern.compile(prefix + "(" + KubernetesManifest.VERSION + ")").matcher(output);
        if (!version.find() || !expected.orElse(version.group(1)).equals(version.group(1))) {
            throw CliException.preconditionFailed(
                    "%s is not %s%s: it reports \"%s\""
                            .formatted(
                                    file(name),
                                    name,
                                    expected.map(" "::concat).orElse(""),
                                    output.lines().findFirst().orElse("")),
                    "Specify the version of the programs in " + directory + ", or replace the programs");
        }
        return version.group(1);
    }
}
