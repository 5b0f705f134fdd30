package org.bowline.api.update;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How much of the agent restarts during an update. Each level includes the effects of the lower levels. */
public enum UpdateImpact {
    /** Only the updated module restarts. */
    @JsonProperty("hot")
    HOT,
    /** Modules that depend on the updated module also restart automatically, within seconds. */
    @JsonProperty("warm")
    WARM,
    /** The whole agent restarts from a new installation directory and runs on trial. */
    @JsonProperty("cold")
    COLD
}
