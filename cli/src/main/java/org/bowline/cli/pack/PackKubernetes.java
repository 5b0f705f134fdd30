package org.bowline.cli.pack;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.kubernetes.KubernetesMinor;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.jspecify.annotations.Nullable;

/** {@code bowline pack kubernetes}: builds a Kubernetes bundle. */
final class PackKubernetes {
    private static final int OLDEST_MINOR = KubernetesMinor.KNOWN.get(0).number();
    private static final String EXAMPLE =
            "1." + KubernetesMinor.KNOWN.get(KubernetesMinor.KNOWN.size() - 1).number() + ".0";

    private final CommandLine line;
    private final PrintStream log;
    private final Map<String, String> environment;
    private final Map<Component, String> versions = new EnumMap<>(Component.class); // only those from options
    private String architecture = "amd64";
    private @Nullable String requested;
    private @Nullable Path from;
    private @Nullable Path output;
    private @Nullable URI mirror;

    PackKubernetes(CommandLine line, PrintStream log, Map<String, String> environment) {
        this.line = line;
        this.log = log;
        this.environment = environment;
    }

    static String help() {
        return """
            Usage: bowline pack kubernetes VERSION [OPTION...]
            Builds a Kubernetes bundle: one file with the programs and images that a cluster needs.
            Downloads the official releases and verifies their checksums. VERSION is 1.%d.0 or later.

              --arch amd64|arm64       The architecture of the hosts (default: amd64)
              -o, --output FILE        The file to write (default: kubernetes-VERSION-ARCH.tar)
              --mirror URL             Download https://HOST/PATH from URL/HOST/PATH instead
              --from DIRECTORY         Download nothing, and take all programs from this directory,
                                       including coredns, pause and optionally traefik, from which the
                                       images are built

            The versions of Kubernetes, with the default versions of the other components:
            %s
            To choose another version of a component, use an option such as --etcd-version V.
            To download through a proxy, set HTTPS_PROXY, and NO_PROXY for exceptions.

            Example:
              bowline pack kubernetes 1.34.3
            """.formatted(OLDEST_MINOR, table());
    }

    private static String table() {
        String format = "  %-10s  %-6s  %-18s" + "  %-10s".repeat(Component.values().length);
        List<String> header = new ArrayList<>(List.of("KUBERNETES", "TESTED", "SUPPORTED UPSTREAM"));
        Stream.of(Component.values()).map(Component::name).forEach(header::add);
        List<String> lines = new ArrayList<>(List.of(format.formatted(header.toArray())));
        for (KubernetesMinor minor : KubernetesMinor.KNOWN) {
            String version = "1." + minor.number();
            List<String> row =
                    new ArrayList<>(List.of(version, minor.tested() ? "yes" : "no", "until " + minor.endOfLife()));
            Stream.of(Component.values())
                    .map(one -> one.defaultVersion(version))
                    .forEach(row::add);
            lines.add(format.formatted(row.toArray()));
        }
        return lines.stream().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }

    void run(PrintStream out) throws IOException {
        parseArguments();
        String version = line.required(requested, "VERSION");
        checkSupported(version);
        Path target = output != null ? output : line.output("kubernetes-" + version + "-" + architecture + ".tar");
        try (Workspace workspace = new Workspace(target)) {
            KubernetesBundle bundle = from != null
                    ? new KubernetesDirectory(from, workspace, log)
                            .collect(version, architecture, Optional.ofNullable(versions.get(Component.ETCD)))
                    : new KubernetesReleases(new Downloader(environment, mirror, log), workspace, architecture)
                            .collect(version, versions);
            log.println("Writing " + target);
            workspace.publish(target, bundle::writeTo);
            out.printf(
                    "Packed Kubernetes %s for %s with etcd %s into %s (%d MiB).%n",
                    version, architecture, bundle.versions().get(Component.ETCD), target, Files.size(target) >> 20);
        }
        out.println("Upload it in the Local UI, or with: bowline content:add " + target);
    }

    private void parseArguments() throws CliException {
        while (line.more()) {
            String argument = line.next();
            switch (argument) {
                case "--arch" -> architecture = line.value(argument);
                case "-o", "--output" -> output = line.output(line.value(argument));
                case "--from" -> from = line.path(line.value(argument));
                case "--mirror" -> mirror = url(line.value(argument));
                default -> parseVersion(argument);
            }
        }
        if (!KubernetesManifest.ARCHITECTURES.contains(architecture)) {
            throw line.usageError("unsupported architecture \"" + architecture + "\"; use amd64 or arm64");
        }
        if (from != null && (mirror != null || !Set.of(Component.ETCD).containsAll(versions.keySet()))) {
            throw line.usageError("--from downloads nothing, so it accepts neither --mirror nor a version option"
                    + " other than --etcd-version");
        }
    }

    private void parseVersion(String argument) throws CliException {
        for (Component component : Component.values()) {
            if (component.option().equals(argument)) {
                String version = line.value(argument).replaceFirst("^v", "");
                if (!component.isVersion(version)) {
                    throw line.usageError(argument + " needs a version such as " + component.defaultVersion(EXAMPLE));
                }
                versions.put(component, version);
                return;
            }
        }
        if (argument.startsWith("-") || requested != null) {
            throw line.usageError((argument.startsWith("-") ? "unknown option " : "unexpected argument ") + argument);
        }
        requested = argument.replaceFirst("^v", "");
    }

    private URI url(String text) throws CliException {
        try {
            URI url = new URI(text);
            if (text.matches("https?://[^?#]+") && url.getHost() != null && url.getUserInfo() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            throw line.usageError("--mirror is not a URL: " + e.getMessage());
        }
        throw line.usageError("--mirror needs a URL without credentials, such as https://mirror.example.com/files");
    }

    private void checkSupported(String version) throws CliException {
        if (!KubernetesManifest.VERSION.matcher(version).matches()) {
            throw CliException.usage(
                    "\"" + version + "\" is not a Kubernetes version",
                    "Specify all three numbers, such as " + EXAMPLE + ". " + KubernetesReleases.LIST);
        }
        if (!version.startsWith("1.") || KubernetesMinor.numberOf(version) < OLDEST_MINOR) {
            throw CliException.usage(
                    "Kubernetes " + version + " is not supported", "Use 1." + OLDEST_MINOR + " or a later 1.x version");
        }
        for (String warning : KubernetesMinor.warnings(version, LocalDate.now(ZoneOffset.UTC))) {
            log.println("Warning: " + warning + ".");
        }
    }
}
