package org.bowline.kubernetes.client.api;

/**
 * The annotations that Helm 3.2 and later set on each object of a release.
 *
 * @since 1.1
 */
public final class HelmAnnotations {
    public static final String RELEASE_NAME = "meta.helm.sh/release-name";
    public static final String RELEASE_NAMESPACE = "meta.helm.sh/release-namespace";

    private HelmAnnotations() {}
}
