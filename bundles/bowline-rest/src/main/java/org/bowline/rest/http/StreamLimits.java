package org.bowline.rest.http;

import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.spi.rest.Role;

/**
 * Limits the requests that stream a body or a response. Each occupies a thread for as long as its client likes, so the
 * limits must leave some of {@link HttpsListener#MAX_THREADS} for other requests. Thread-safe.
 */
final class StreamLimits {
    private static final RefusalType TOO_MANY = RefusalType.of(
            "streams-too-many",
            429,
            "Too many concurrent transfers",
            "Wait for another transfer to finish, or cancel one.");
    private static final int MAX_TOTAL = 12;
    private static final int MAX_PER_USER = 8; // 4 active and 4 waiting uploads

    private final RequestLimit bodies = new RequestLimit(MAX_TOTAL, MAX_PER_USER);
    private final RequestLimit responses = new RequestLimit(MAX_TOTAL, MAX_PER_USER);

    /** Separate, so that other users cannot lock admins out of the remote shell. */
    private final RequestLimit adminBodies = new RequestLimit(MAX_TOTAL, MAX_TOTAL);

    /** Admits a streamed request body. The caller closes the result once. */
    Subscription admitBody(Client client) throws RefusedException {
        RequestLimit limit = client.role() == Role.ADMIN ? adminBodies : bodies;
        if (!limit.enter(client.name(), false)) {
            throw new RefusedException(TOO_MANY, "This host is already receiving too many uploads and remote commands");
        }
        return () -> limit.leave(client.name(), false);
    }

    /** Admits a streamed response. Other users cannot prevent an admin's backup. The caller closes the result once. */
    Subscription admitResponse(Client client) throws RefusedException {
        boolean admin = client.role() == Role.ADMIN;
        if (!responses.enter(client.name(), admin)) {
            throw new RefusedException(TOO_MANY, "This host is already sending too many exports");
        }
        return () -> responses.leave(client.name(), admin);
    }
}
