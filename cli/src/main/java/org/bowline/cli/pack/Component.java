package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import org.bowline.base.kubernetes.KubernetesManifest;

/** A part of a Kubernetes bundle that is released separately from Kubernetes. */
enum Component {
    ETCD,
    CONTAINERD,
    RUNC,
    CNI,
    HELM,
    COREDNS,
    PAUSE;

    /** Returns the option that selects another version. */
    String option() {
        return "--" + key() + "-version";
    }

    /** Returns the default version, without a leading "v". The build copies it from the parent pom. */
    String pinnedVersion() {
        Properties versions = new Properties();
        try (InputStream in = Objects.requireNonNull(Component.class.getResourceAsStream("versions.properties"))) {
            versions.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Objects.requireNonNull(versions.getProperty(key()));
    }

    /** Returns whether the text has the form of this component's versions. Some pause versions have two numbers. */
    boolean isVersion(String text) {
        return KubernetesManifest.VERSION.matcher(text).matches()
                || (this == PAUSE
                        && KubernetesManifest.VERSION.matcher(text + ".0").matches());
    }

    private String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
