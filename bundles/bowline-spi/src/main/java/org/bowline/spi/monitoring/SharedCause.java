package org.bowline.spi.monitoring;

import java.net.HttpURLConnection;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;

/**
 * A cause that leads to problems in several modules. A module marks the reasons that follow from it, and the site's
 * status then shows all of them as one incident. The mark is the reason's code.
 *
 * @since 2.1
 */
public enum SharedCause {
    /** A linked host is unreachable. */
    LOST_HOST("host-lost", "A host is unreachable"),
    /** The Kubernetes API is unavailable, so the state of whatever runs on it is unknown. */
    NO_KUBERNETES("kubernetes-unknown", "The state of Kubernetes is unknown"),
    /**
     * A part of a node, such as the kubelet or CoreDNS, is not ready. That is expected while the node is starting.
     *
     * @since 2.2
     */
    NODE_NOT_READY("node-not-ready", "A node is not ready"),
    /**
     * This host is restoring the site from a backup. Until it leads, the old site's hosts are expected to be missing.
     *
     * @since 2.4
     */
    SITE_RESTORE("site-restoring", "The site is being restored");

    private final String code;
    private final String title;

    SharedCause(String code, String title) {
        this.code = code;
        this.title = title;
    }

    /** Returns a reason that follows from this cause. */
    public Reason reason(String detail, String fix) {
        return new Reason(RefusalType.of(code, HttpURLConnection.HTTP_UNAVAILABLE, title, fix), detail);
    }

    /** Returns whether the reason follows from this cause. */
    public boolean explains(Reason reason) {
        return reason.code().equals(code);
    }
}
