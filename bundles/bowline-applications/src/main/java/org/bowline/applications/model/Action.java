package org.bowline.applications.model;

import com.fasterxml.jackson.annotation.JsonProperty;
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

    /** Returns the name that is used in the API and the audit log, such as {@code install}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
