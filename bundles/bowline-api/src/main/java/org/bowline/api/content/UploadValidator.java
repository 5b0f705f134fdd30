package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Validates uploads of one kind before they are added to the catalog. The module that handles that kind of content
 * registers the validator as a service.
 *
 * <p>It is called on the upload's thread, inside {@link ContentStore#parse}, and may be called concurrently. Content is
 * not validated if it is contributed by a joining host, or if it is uploaded while the service is unavailable.
 *
 * @since 3.3
 */
@ConsumerType
public interface UploadValidator {
    /** Returns the kind of content that this validator checks. */
    Kind kind();

    /**
     * Checks one file. The bytes are untrusted.
     *
     * @param content a stream of the whole file, which the caller closes; skipping bytes is cheap
     * @throws org.bowline.api.RefusedException with HTTP status 400 if the file is invalid; the upload is discarded
     */
    void validate(InputStream content) throws IOException;
}
