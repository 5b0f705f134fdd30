package org.bowline.itests.container;

import static org.ops4j.pax.exam.CoreOptions.options;
import static org.ops4j.pax.exam.CoreOptions.systemTimeout;
import static org.ops4j.pax.exam.CoreOptions.vmOptions;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.configureConsole;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.editConfigurationFilePut;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.karafDistributionConfiguration;
import static org.ops4j.pax.exam.karaf.options.KarafDistributionOption.keepRuntimeFolder;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bowline.itests.Ports;
import org.ops4j.pax.exam.Option;

/** The Pax Exam configuration for the packaged agent, with its own base directory and free ports. */
final class PackedKaraf {
    private static final Path TARGET = Path.of("target").toAbsolutePath();

    private PackedKaraf() {}

    static Option[] packed() {
        Path base = base();
        File archive = new File(System.getProperty("bowline.archive"));
        return options(
                karafDistributionConfiguration()
                        .frameworkUrl(archive.toURI().toString())
                        .karafVersion(System.getProperty("karaf.version"))
                        .name("Bowline")
                        .unpackDirectory(TARGET.resolve("exam").toFile())
                        .useDeployFolder(false),
                keepRuntimeFolder(),
                vmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), // tuned for a short-lived JVM
                systemTimeout(Duration.ofMinutes(10).toMillis()),
                configureConsole().ignoreLocalConsole().ignoreRemoteShell(),
                editConfigurationFilePut("etc/system.properties", "bowline.base", base.toString()),
                editConfigurationFilePut(
                        "etc/system.properties",
                        "bowline.etc",
                        base.resolve("etc").toString()),
                editConfigurationFilePut(
                        "etc/system.properties",
                        "bowline.data",
                        base.resolve("data").toString()),
                // Pax Exam's own OSGi bundles come from a repository that the build creates
                editConfigurationFilePut(
                        "etc/org.ops4j.pax.url.mvn.cfg",
                        "org.ops4j.pax.url.mvn.localRepository",
                        System.getProperty("exam.repository")));
    }

    private static Path base() {
        try {
            Path base = Files.createTempDirectory(Files.createDirectories(TARGET.resolve("agents")), "exam-");
            Files.createDirectories(base.resolve("etc"));
            Files.createDirectories(base.resolve("data"));
            Files.writeString(
                    base.resolve("etc/bowline.yaml"),
                    "name: exam\nbind: 127.0.0.1\nports: {ui: %d, tls: %d, registry: %d}\n"
                            .formatted(Ports.free("127.0.0.1"), Ports.free("127.0.0.1"), Ports.free("127.0.0.1")));
            return base;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
