package org.bowline.rest.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.spi.rest.ApiJson;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.ClassUtil;

/** Derives JSON Schemas (2020-12) from the way Jackson serialises records. Not thread-safe. */
final class JsonSchemas {
    private final Map<JavaType, String> names = new HashMap<>();
    private final ObjectNode named = JsonNodeFactory.instance.objectNode();

    /** Returns the named schemas that the results of {@link #of} refer to. */
    ObjectNode named() {
        return named;
    }

    /** Returns the properties that Jackson serialises for a type. */
    static List<BeanPropertyDefinition> fields(JavaType type) {
        return introspect(type).findProperties().stream()
                .filter(BeanPropertyDefinition::couldSerialize)
                .toList();
    }

    private static BeanDescription introspect(JavaType type) {
        ClassIntrospector introspector = ApiJson.MAPPER.serializationConfig().classIntrospectorInstance();
        return introspector.introspectForSerialization(type, introspector.introspectClassAnnotations(type));
    }

    /**
     * Returns the schema of a type.
     *
     * @param request whether the type is a request body, in which primitive and optional fields may be omitted
     */
    ObjectNode of(JavaType type, boolean request) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        Class<?> raw = type.isPrimitive() ? ClassUtil.wrapperType(type.getRawClass()) : type.getRawClass();
        if (type.isReferenceType()) { // Optional, OptionalInt and OptionalLong
            schema.putArray("anyOf")
                    .add(of(type.getReferencedType(), request))
                    .addObject()
                    .put("type", "null");
        } else if (raw == String.class || raw == Duration.class || raw == byte[].class) {
            schema.put("type", "string");
        } else if (raw == Instant.class) {
            schema.put("type", "string").put("format", "date-time");
        } else if (raw == Boolean.class) {
            schema.put("type", "boolean");
        } else if (type.hasRawClass(Double.class)) { // a measurement is boxed only so that it can be missing
            schema.putArray("type").add("number").add("null");
        } else if (Number.class.isAssignableFrom(raw)) {
            schema.put("type", raw == Integer.class || raw == Long.class ? "integer" : "number");
        } else if (type.isEnumType()) {
            schema.put("type", "string").set("enum", ApiJson.MAPPER.valueToTree(raw.getEnumConstants()));
        } else if (type.isMapLikeType()) {
            schema.put("type", "object").set("additionalProperties", of(type.getContentType(), request));
        } else if (type.isContainerType()) {
            schema.put("type", "array").set("items", of(type.getContentType(), request));
        } else if (raw.isRecord()) {
            return ofRecord(type, request);
        }
        return schema; // for any other type, the empty schema allows any value
    }

    private ObjectNode ofRecord(JavaType type, boolean request) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        AnnotatedMember value = introspect(type).findJsonValueAccessor();
        if (value != null) {
            return value.hasAnnotation(JsonRawValue.class) ? schema : of(value.getType(), request);
        }
        if (!names.containsKey(type)) {
            String name = name(type);
            while (named.has(name)) {
                name += "_";
            }
            names.put(type, name); // register the name first, because a record may be recursive
            addFields(type, request, named.putObject(name).put("type", "object"));
        }
        return schema.put("$ref", "#/components/schemas/" + names.get(type));
    }

    /**
     * Returns the schema name. For example, {@code LinkView.Step} becomes {@code LinkStep}, and
     * {@code ItemList<Setting>} becomes {@code SettingItemList}.
     */
    private static String name(JavaType type) {
        Class<?> outer = type.getRawClass().getEnclosingClass();
        return (type.containedTypeCount() > 0 ? name(type.containedType(0)) : "")
                + (outer == null ? "" : outer.getSimpleName().replaceFirst("(View|Routes|RestViews)$", ""))
                + type.getRawClass().getSimpleName();
    }

    private void addFields(JavaType type, boolean request, ObjectNode schema) {
        for (BeanPropertyDefinition field : fields(type)) {
            JavaType fieldType = field.getPrimaryType();
            if (field.getPrimaryMember().hasAnnotation(JsonUnwrapped.class)) {
                addFields(fieldType, request, schema);
                continue;
            }
            schema.withObjectProperty("properties").set(field.getName(), of(fieldType, request));
            boolean omissible = request
                    ? fieldType.isPrimitive() || fieldType.isReferenceType()
                    : field.getPrimaryMember().hasAnnotation(JsonInclude.class)
                            || type.getRawClass().isAnnotationPresent(JsonInclude.class);
            if (!omissible) {
                schema.withArrayProperty("required").add(field.getName());
            }
        }
    }
}
