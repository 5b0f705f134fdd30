package org.bowline.volumes.api;

import java.time.Instant;
import java.util.Objects;

/**
 * The revision of an application that the data in a volume or a snapshot belongs to. It contains no secret.
 *
 * @param id identifies the revision in any cluster. The applications module keeps the revision's values under it
 * @param application the name of the Helm release
 * @param version the chart's version
 * @param revision Helm's number, which is reused after uninstalling or restoring etcd
 * @param created when the revision was created
 */
public record Origin(String id, String namespace, String application, String version, int revision, Instant created) {
    public Origin {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(namespace, "namespace");
        Objects.requireNonNull(application, "application");
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(created, "created");
    }

    /** Returns a text such as "shop 1.2.0 (revision 3)". */
    public String describe() {
        return application + " " + version + " (revision " + revision + ")";
    }
}
