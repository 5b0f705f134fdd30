package org.bowline.api.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A cluster's objects, with the keys and the encoding of its database. Calls block, and a change is durable when its
 * call returns.
 *
 * @since 4.0
 */
@ProviderType
public interface StoredObjects {
    /** @param directory the prefix of the keys, which ends with a slash */
    List<String> keys(String directory) throws IOException;

    Optional<byte[]> get(String key) throws IOException;

    void put(String key, byte[] value) throws IOException;

    /** Has no effect if the key does not exist. */
    void delete(String key) throws IOException;
}
