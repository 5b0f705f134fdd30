package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;

/** The kind of a content item. */
public enum Kind {
    /** A release of the agent itself. */
    @JsonProperty("agent")
    AGENT,
    /** A provider, which describes what a cluster runs. */
    @JsonProperty("provider")
    PROVIDER,
    /** A Kubernetes bundle: the programs and images that a cluster needs. */
    @JsonProperty("kubernetes")
    KUBERNETES,
    /** Container images. */
    @JsonProperty("image")
    IMAGE,
    /** A Helm chart. */
    @JsonProperty("chart")
    CHART,
    /** Kubernetes objects as YAML. */
    @JsonProperty("manifest")
    MANIFEST,
    /** Another OCI artifact. */
    @JsonProperty("artifact")
    ARTIFACT,
    /** Any other file. */
    @JsonProperty("file")
    @JsonEnumDefaultValue
    FILE
}
