package org.bowline.cli.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates minimal installation directories. */
final class Installations {
    private Installations() {}

    static Path agent(Path home, String version) throws IOException {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("etc"));
        Files.writeString(home.resolve("bin/bowline-agent"), "#!/bin/sh\n");
        Files.writeString(home.resolve("bin/bowline-jvm"), "#!/bin/sh\n");
        Files.writeString(
                home.resolve("etc/org.apache.karaf.features.cfg"),
                "featuresRepositories = mvn\\:org.bowline/bowline-features/%1$s/xml/features\nfeaturesBoot = bowline-rest/%1$s\n"
                        .formatted(version));
        return home;
    }
}
