package org.bowline.base.trust;

import org.bowline.base.release.Envelope;

/**
 * What a publisher can be trusted for. The directory in which a key is installed states the kind, so that the site
 * decides it, and not the author of the key file.
 */
public enum CodeKind {
    RELEASE("releases", "", Envelope.TYPE),
    KUBERNETES("Kubernetes bundles", "kubernetes/", Envelope.KUBERNETES_TYPE),
    PROVIDER("providers", "providers/", Envelope.PROVIDER_TYPE),
    APPLICATION("applications", "applications/", Envelope.APPLICATION_TYPE),
    SITE("site packages", "sites/", Envelope.SITE_TYPE);

    private final String plural;
    private final String directory;
    private final String payloadType;

    CodeKind(String plural, String directory, String payloadType) {
        this.plural = plural;
        this.directory = directory;
        this.payloadType = payloadType;
    }

    /** Returns the name for messages, such as {@code providers}. */
    public String plural() {
        return plural;
    }

    /** Returns the directory of the keys, relative to {@code etc/publishers}. */
    public String directory() {
        return directory;
    }

    /** Returns where a publisher's key belongs, relative to the agent's base directory. */
    public String keyFile(String publisher) {
        return "etc/publishers/" + directory + publisher + ".pem";
    }

    String payloadType() {
        return payloadType;
    }
}
