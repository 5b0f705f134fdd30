package org.bowline.applications.model;

import java.util.List;
import java.util.Optional;

/**
 * A request to install or upgrade an application.
 *
 * @param source the package: its id, {@code NAME} for the most recently uploaded one, or {@code NAME:VERSION}
 * @param name the name of the Helm release, for an installation; defaults to the chart's name
 * @param namespace the namespace, for an installation; defaults to the name
 * @param values YAML or JSON that is merged into the current values. A null removes a value, and {@code ********} keeps
 *     a secret value
 * @param replaceValues whether {@code values} replaces the current values instead. Secret values that are not mentioned
 *     are kept either way
 * @param generate JSON pointers to values that are set to a new random password
 * @param timeoutSeconds how long to wait for the pods to become ready before rolling back; defaults to 300
 */
public record DeployRequest(
        String source,
        Optional<String> name,
        Optional<String> namespace,
        Optional<String> values,
        boolean replaceValues,
        Optional<List<String>> generate,
        Optional<Integer> timeoutSeconds) {}
