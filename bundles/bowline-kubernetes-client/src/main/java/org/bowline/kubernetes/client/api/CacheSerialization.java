package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Parses the informers' list pages and watch events. Tiny entries need many times their size in heap, so bulky fields
 * are skipped, and the rest is counted, before any object is built. Thread-safe.
 */
final class CacheSerialization extends KubernetesSerialization {
    private static final int MAX_TOKENS = 100_000; // per page or event; an ordinary pod has a few hundred

    private final ObjectMapper mapper;
    private final CacheBudget budget;

    CacheSerialization(ObjectMapper mapper, CacheBudget budget) {
        super(mapper, false);
        this.mapper = configureMapper(mapper); // the superclass does not share its configured copy
        this.budget = budget;
    }

    /** All other overloads call this one. */
    @Override
    public <T> T unmarshal(InputStream json, TypeReference<T> type) {
        try (JsonParser parser = mapper.createParser(json);
                TokenBuffer kept = TokenBuffer.forBuffering(parser, parser.objectReadContext())) {
            copyCachedFields(parser, kept);
            return mapper.readValue(kept.asParser(parser.objectReadContext()), type);
        } catch (IOException | JacksonException e) {
            throw new KubernetesClientException("The API server's response cannot be read", e);
        }
    }

    private void copyCachedFields(JsonParser parser, TokenBuffer kept) throws IOException {
        int tokens = 0;
        StatusLimit statusLimit = new StatusLimit();
        while (parser.nextToken() != null) {
            boolean atField = parser.hasToken(JsonToken.PROPERTY_NAME);
            if (statusLimit.isExceeded(parser) || (atField && CachedFields.isSkipped(parser.streamReadContext()))) {
                if (atField) {
                    parser.nextToken();
                }
                parser.skipChildren();
            } else {
                statusLimit.copy(parser, kept);
                tokens++;
            }
            if (tokens > MAX_TOKENS) {
                String cause = "a response of the API server has more than " + MAX_TOKENS + " JSON tokens";
                budget.markExceeded(cause);
                throw new IOException(cause);
            }
        }
    }
}
