package org.bowline.itests.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.itests.release.Fault;
import org.bowline.itests.release.JarCopy;

/** The next version of a module in a Maven repository, with its own feature repository. */
record StagedModule(String feature, String version) {
    String symbolicName() {
        return "org." + feature.replace('-', '.');
    }

    /** URL of the feature repository. */
    String repository() {
        return "mvn:org.bowline.release/%s/%s/xml/features".formatted(feature, version);
    }

    /** Writes the module and its feature repository, optionally injecting a fault. */
    void stage(Path repository, Path original, Optional<Fault> fault) throws IOException {
        Path jar = repository.resolve(path("org/bowline", ".jar"));
        Files.createDirectories(jar.getParent());
        JarCopy copy = new JarCopy(original).version(version);
        if (fault.isPresent()) {
            copy.fault(fault.get(), 0);
        }
        copy.write(jar);
        Path features = repository.resolve(path("org/bowline/release", "-features.xml"));
        Files.createDirectories(features.getParent());
        Files.writeString(features, """
                <features name="%1$s-%2$s" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <feature name="%1$s" version="%2$s">
                    <bundle>mvn:org.bowline/%1$s/%2$s</bundle>
                  </feature>
                </features>
                """.formatted(feature, version));
    }

    private String path(String group, String ending) {
        return "%1$s/%2$s/%3$s/%2$s-%3$s%4$s".formatted(group, feature, version, ending);
    }
}
