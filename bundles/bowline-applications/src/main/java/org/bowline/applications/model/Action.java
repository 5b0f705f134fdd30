package org.bowline.applications.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;

/** A change to an application. */
public enum Action {
    @JsonProperty("install")
    INSTALL,
    @JsonProperty("upgrade")
    UPGRADE,
    @JsonProperty("rollback")
    ROLLBACK,
    @JsonProperty("uninstall")
    UNINSTALL;

    /** Returns a title such as "Upgrade shop to 1.2.0". */
    public String title(ReleaseName release, String version) {
        return switch (this) {
            case INSTALL -> "Install %s %s".formatted(release.name(), version);
            case UPGRADE -> "Upgrade %s to %s".formatted(release.name(), version);
            case ROLLBACK -> "Roll back %s to %s".formatted(release.name(), version);
            case UNINSTALL -> "Uninstall " + release.name();
        };
    }

    /** Returns the name that is used in the API and the audit log, such as {@code install}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the events of the Helm hooks that run before and after this action. */
    public List<String> hookEvents() {
        return List.of(preHookEvent(), "post-" + helmName());
    }

    /** Returns the first of the {@link #hookEvents}, which precedes the changes to other objects. */
    public String preHookEvent() {
        return "pre-" + helmName();
    }

    private String helmName() {
        return this == UNINSTALL ? "delete" : label();
    }
}
