package org.bowline.applications.model;

import java.util.List;

/**
 * The inputs of the installation form. Secret values are replaced with {@code ********}.
 *
 * @param schema the chart's {@code values.schema.json}; empty if it has none
 * @param defaults the chart's default values, as JSON
 * @param defaultsYaml the chart's {@code values.yaml}, including its comments
 * @param values the values that the application already has, as JSON
 * @param valuesYaml the same values as YAML
 * @param secrets JSON pointers to the secret values in the schema, the defaults and the current values
 * @param generated JSON pointers to the secret values that are generated if they are not set
 */
public record ValuesForm(
        String schema,
        String defaults,
        String defaultsYaml,
        String values,
        String valuesYaml,
        List<String> secrets,
        List<String> generated) {}
