package org.bowline.driver.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A client for the Kubernetes API with all permissions. Paths start with {@code /api} or {@code /apis}.
 *
 * <p>Thread-safe. Requests block for up to 15 s, and throw an {@link IOException} with the server's message if they
 * fail.
 */
@ProviderType
public interface KubernetesClient {
    /** Receives the items of a list. */
    @ConsumerType
    interface ItemConsumer {
        void accept(JsonNode item) throws IOException;
    }

    /** Returns an object, or a missing node if it does not exist. */
    JsonNode get(String path) throws IOException;

    /** Returns a plain-text resource such as a log. Limit its size in the query. */
    String text(String path) throws IOException;

    /** Reads a list page by page. */
    void forEach(String path, ItemConsumer consumer) throws IOException;

    /** Like {@link #forEach}, but each item has only its {@code metadata}. */
    void forEachMetadata(String path, ItemConsumer consumer) throws IOException;

    /** Posts a value as JSON. Returns a missing node if an object with that name already exists. */
    JsonNode post(String path, Object body) throws IOException;

    /** Applies a strategic merge patch. Has no effect if the object does not exist. */
    void patch(String path, Object patch) throws IOException;

    /** Deletes an object. Has no effect if it does not exist. */
    void delete(String path) throws IOException;
}
