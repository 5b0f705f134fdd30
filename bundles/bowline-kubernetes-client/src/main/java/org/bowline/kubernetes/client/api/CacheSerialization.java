package org.bowline.kubernetes.client.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;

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
        this.mapper = mapper;
        this.budget = budget;
    }

    /** All other overloads call this one. */
    @Override
    public <T> T unmarshal(InputStream json, TypeReference<T> type) {
        try (JsonParser parser = mapper.createParser(json);
                TokenBuffer kept = new TokenBuffer(parser)) {
            copyCachedFields(parser, kept);
            return mapper.readValue(kept.asParser(), type);
        } catch (IOException e) {
            throw KubernetesClientException.launderThrowable(e);
        }
    }

    private void copyCachedFields(JsonParser parser, TokenBuffer kept) throws IOException {
        int tokens = 0;
        StatusLimit statusLimit = new StatusLimit();
        while (parser.nextToken() != null) {
            boolean atField = parser.hasToken(JsonToken.FIELD_NAME);
            if (statusLimit.isExceeded(parser) || (atField && CachedFields.isSkipped(parser.getParsingContext()))) {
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
