package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Checks uploads of one kind before they are listed. The module that understands the kind registers this as a service.
 *
 * <p>Called on the thread of the upload, for several uploads at once, inside {@link ContentStore#parse}. Content that a
 * joining host brings, or that is uploaded while the service is unavailable, is listed without this check.
 *
 * @since 3.3
 */
@ConsumerType
public interface UploadValidator {
    /** The kind of content that this validator checks. */
    Kind kind();

    /**
     * Checks one file. The bytes are untrusted.
     *
     * @param content the whole file; skipping is cheap, and the caller closes it
     * @throws org.bowline.api.RefusedException with HTTP status 400 if the file is invalid; the upload is discarded
     */
    void validate(InputStream content) throws IOException;
}
