package org.bowline.applications.helm;

import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Helm failed, or exceeded one of its limits. The message contains no known secret. */
public final class HelmException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final Pattern CONNECTION = Pattern.compile(
            "cluster unreachable|:6443: connect: connection refused|etcdserver: (leader changed|request timed out|no leader)|http2: client connection lost");

    public HelmException(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    /** Returns whether Helm failed only because the API server or etcd was briefly unavailable. */
    public boolean isTransient() {
        return CONNECTION.matcher(getMessage()).find();
    }
}
