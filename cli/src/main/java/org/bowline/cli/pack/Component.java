package org.bowline.cli.pack;

import java.util.Locale;
import java.util.Objects;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.base.kubernetes.KubernetesMinor;

/** A part of a Kubernetes bundle that is released separately from Kubernetes. */
enum Component {
    ETCD,
    CONTAINERD,
    RUNC,
    CNI,
    HELM,
    COREDNS,
    TRAEFIK,
    PAUSE;

    /** Returns the option that selects another version. */
    String option() {
        return "--" + key() + "-version";
    }

    /** Returns the default version for a version of Kubernetes, without a leading "v". */
    String defaultVersion(String kubernetes) {
        return Objects.requireNonNull(
                KubernetesMinor.nearest(kubernetes).components().get(key()));
    }

    /** Returns whether the text has the form of this component's versions. Some pause versions have two numbers. */
    boolean isVersion(String text) {
        return KubernetesManifest.VERSION.matcher(text).matches()
                || (this == PAUSE
                        && KubernetesManifest.VERSION.matcher(text + ".0").matches());
    }

    /** Returns the name in a bundle's manifest. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
