package org.bowline.base.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * A strict parser for untrusted JSON, such as releases and pasted tokens. It limits length and depth, and rejects
 * trailing data and any field that is missing, null or duplicated. Unknown fields are ignored.
 */
public final class StrictJson {
    /** The maximum size of a document in bytes. */
    public static final int MAX_SIZE = 4 << 20;

    /**
     * Each file in a manifest accounts for 8 tokens. Without this limit, 4 MiB of distinct field names would use over
     * 40 MiB of heap.
     */
    private static final int MAX_TOKENS = 100_000;

    public static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(16)
                            .maxDocumentLength(MAX_SIZE)
                            .maxStringLength(MAX_SIZE)
                            .maxNumberLength(20)
                            .maxNameLength(256)
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .build())
            .configureForJackson2()
            .annotationIntrospector(new RequiredPrimitives())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    private StrictJson() {}

    /** By default, Jackson reads a missing primitive as 0 or false, even if it rejects a null. */
    private static final class RequiredPrimitives extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
            return member.getRawType().isPrimitive() ? Boolean.TRUE : super.hasRequiredMarker(config, member);
        }
    }
}
