package org.bowline.cli.pack;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.cli.CliException;
import org.bowline.cli.CommandLine;
import org.bowline.cli.release.SigningKey;
import org.jspecify.annotations.Nullable;

/** The command line of {@code bowline pack SOURCE}. */
final class PackOptions {
    static final String HELP = """
            Usage: bowline pack SOURCE... [OPTION...]
            Builds an application package: one file with a Helm chart and all of its images. SOURCE is a
            chart's directory, a chart archive, oci://REGISTRY/CHART:VERSION, or files and directories with
            Kubernetes manifests. Needs Helm 3.16 or later. Uses the credentials from "docker login".

              --name NAME              The application's name (only for manifests)
              --version VERSION        The version, such as 1.0.0 (not for a chart archive)
              -f, --values FILE        Values that are used to find the images, but are not packed
              --set KEY=VALUE          The same for a single value
              --image IMAGE            Add an image that the chart does not name
              --optional-images        Add the images that the chart names, but does not use with these values
              --list-images            Print the images, and download none
              --platform OS/ARCH       The platform of the hosts (default: linux/amd64)
              --have FILE              Omit the layers that are in a site's receipt or an earlier package
              --uncompressed           Store layers uncompressed, so that an update contains only changed
                                       files. This changes the digests of the images.
              --key FILE               Sign the package with a private key from bowline keygen
              --split [SIZE]           Write parts of at most SIZE, such as 700M (default: 4095M, for FAT32)
              -o, --output FILE        The file to write (default: NAME-VERSION.tar, or
                                       NAME-VERSION.update.tar with --have)
              --mirror REGISTRY=HOST   Pull the images of REGISTRY from HOST[:PORT][/PATH] instead
              --plain-http HOST        Connect to HOST[:PORT] without TLS, which is the default for localhost
              --helm FILE              The Helm program (default: helm on the PATH)

            You can repeat -f, --set, --image, --platform, --have, --mirror and --plain-http.

            Examples:
              bowline pack ./charts/shop
              bowline pack ./charts/shop --have shop-1.0.0.tar --key acme.key
            """;

    private static final String HOST = "[a-zA-Z0-9][a-zA-Z0-9.-]*(:\\d{1,5})?";

    final CommandLine line;
    final List<String> sources = new ArrayList<>();
    final List<String> values = new ArrayList<>(); // arguments for Helm
    final List<String> images = new ArrayList<>();
    final Set<String> platforms = new TreeSet<>();
    final List<Path> have = new ArrayList<>();
    final Map<String, String> mirrors = new HashMap<>();
    final Set<String> plainHttp = new HashSet<>();
    String helm = "helm";
    long partSize = Long.MAX_VALUE;
    boolean optionalImages;
    boolean listImages;
    boolean uncompressed;

    @Nullable
    String name;

    @Nullable
    String version;

    @Nullable
    SigningKey key;

    @Nullable
    Path output;

    PackOptions(CommandLine line) throws IOException {
        this.line = line;
        while (line.more()) {
            parse(line.next());
        }
        if (sources.isEmpty()) {
            throw line.usageError("specify what to pack: a site file, a chart, manifests, or kubernetes VERSION");
        }
        if (platforms.isEmpty()) {
            platforms.add("linux/amd64");
        }
    }

    private PackOptions(CommandLine line, String source) {
        this.line = line;
        sources.add(source);
    }

    /** Returns the options for one chart of a site file: only those that concern the tools, the images and the key. */
    PackOptions forChart(String source) {
        PackOptions derived = new PackOptions(line, source);
        derived.platforms.addAll(platforms);
        derived.mirrors.putAll(mirrors);
        derived.plainHttp.addAll(plainHttp);
        derived.helm = helm;
        derived.uncompressed = uncompressed;
        derived.key = key;
        return derived;
    }

    private void parse(String argument) throws IOException {
        switch (argument) {
            case "--name" -> name = value(argument, "[a-z0-9]([a-z0-9-]{0,51}[a-z0-9])?", "my-app");
            case "--version" -> version = value(argument, "v?\\d+\\.\\d+\\.\\d+([-+][\\w.+-]+)?", "1.0.0");
            case "-f", "--values" -> values.add("--values=" + line.input(line.value(argument)));
            case "--set" -> values.add("--set=" + line.value(argument));
            case "--image" -> images.add(line.value(argument));
            case "--optional-images" -> optionalImages = true;
            case "--list-images" -> listImages = true;
            case "--platform" -> platforms.add(value(argument, "linux/\\w+(/\\w+)?", "linux/arm64"));
            case "--have" -> have.add(line.input(line.value(argument)));
            case "--uncompressed" -> uncompressed = true;
            case "--key" -> key = SigningKey.read(line.input(line.value(argument)));
            case "--split" -> {
                String size =
                        line.nextMatches("\\d+[a-zA-Z]*") ? value(argument, "[1-9]\\d{0,5}[KMG]", "700M") : "4095M";
                int unit = size.length() - 1;
                partSize = Long.parseLong(size.substring(0, unit)) << (10 * (1 + "KMG".indexOf(size.charAt(unit))));
            }
            case "-o", "--output" -> output = line.output(line.value(argument));
            case "--mirror" -> {
                String[] pair = value(argument, HOST + "=" + HOST + "(/[\\w.-]+)*", "docker.io=mirror.example.com")
                        .split("=", 2);
                mirrors.put(pair[0], pair[1]);
            }
            case "--plain-http" -> plainHttp.add(value(argument, HOST, "registry.example.com:5000"));
            case "--helm" ->
                helm = line.input(line.value(argument)).toAbsolutePath().toString();
            default ->
                sources.add(
                        argument.startsWith(Chart.OCI)
                                ? argument
                                : line.path(argument).toString());
        }
    }

    private String value(String option, String regex, String example) throws CliException {
        String value = line.value(option);
        if (!value.matches(regex)) {
            throw line.usageError(option + " needs a value such as " + example + ", not \"" + value + "\"");
        }
        return value;
    }
}
