package org.bowline.spi.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.osgi.annotation.versioning.ProviderType;

/**
 * An HTTP request and its response. Use it only on the handler's thread, and respond at most once. If the handler does
 * not respond, the status is 204. Methods that read the request reject invalid input with
 * {@link Refusal#REQUEST_INVALID}.
 */
@ProviderType
public interface Exchange {
    /** Writes a response body. It must not close the stream. */
    @FunctionalInterface
    interface BodyWriter {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns the sender of the request, for the audit log. */
    Actor actor();

    /** Returns the sender's {@linkplain org.bowline.api.rest.Accounts#hasLostRole account id}. */
    String account();

    /** Returns the client's role, which is at least the role that the route requires. */
    Role role();

    /** Returns the client's IP address. */
    String remoteAddress();

    /** Returns the value of a path parameter. */
    String pathParameter(String name);

    /** Returns the decoded value of a query parameter, or an empty string if the parameter has no value. */
    Optional<String> query(String name) throws RefusedException;

    /** Returns the value of a request header. */
    Optional<String> header(String name);

    /**
     * Parses the request body as JSON. Blocks for up to 10 s. An empty body is treated as an empty object. Unknown
     * fields are rejected. Missing fields are rejected unless their record component is a primitive or an
     * {@link Optional}.
     *
     * @throws RefusedException {@code REQUEST_INVALID} if the JSON is invalid, {@code REQUEST_TOO_LARGE} if the body
     *     exceeds {@link ApiJson#MAX_BODY}, or {@code REQUEST_TOO_SLOW}
     */
    <T> T body(Class<T> type) throws IOException;

    /**
     * Returns the request body as a stream of any length. The caller does not need to close it. {@code readAllBytes}
     * and {@code readNBytes} of more than 64 KiB charge the {@link #budget}; charge it yourself for anything else that
     * you keep in memory. Unless the route is {@link Route#onAnyHost}, the first read is refused if this host cannot
     * change the group's state.
     *
     * @throws IllegalStateException if the route does not declare a body with {@link Route#withBody(String)}
     */
    InputStream input() throws IOException;

    /** Returns the memory budget of this request. The server closes it when the handler returns. */
    MemoryBudget budget();

    /** Sets a response header; call it before responding. */
    void setHeader(String name, String value);

    /** Sends a value as a JSON response. A 4xx response is sent as {@code application/problem+json}. */
    void respond(int status, Object value) throws IOException;

    /**
     * Responds with status 200 and a body that is already in memory. Unlike {@link #stream}, it does not count as an
     * export.
     */
    void respond(String mediaType, byte[] body) throws IOException;

    /**
     * Responds with status 200 and streams the body. The writer is not called for {@code HEAD}. If the writer fails
     * partway through, the connection is dropped.
     *
     * @throws RefusedException {@code streams-too-many} if too many responses are being streamed
     */
    void stream(String mediaType, BodyWriter body) throws IOException;

    /** Responds with a status and no body. */
    void setStatus(int status);

    /** Sends a value as a JSON response with status 200. */
    default void respond(Object value) throws IOException {
        respond(200, value);
    }

    /**
     * Refuses the request unless the client has at least the given role. Use it when some requests need a higher role
     * than the route itself.
     */
    default void require(Role needed) throws RefusedException {
        if (!role().covers(needed)) {
            String detail = "This request requires the " + needed.label() + " role";
            throw role() == Role.ANYONE
                    ? new RefusedException(Refusal.SIGN_IN_REQUIRED, detail)
                    : new RefusedException(Refusal.FORBIDDEN, detail + "; yours is " + role().label());
        }
    }

    /** Returns whether the client requested a dry run; see {@link Route#withDryRun}. */
    default boolean dryRun() throws RefusedException {
        return flag("dryRun");
    }

    /** Returns the plan that the client confirmed, or else the consents that it named; see {@link Route#withPlan}. */
    default Approval approval() throws RefusedException {
        Approval unseen = query("accept").map(Approval::accepting).orElse(Approval.ANY);
        return query("plan").map(Approval::ofFingerprint).orElse(unseen);
    }

    /** Returns a boolean query parameter, or false if it is absent. */
    default boolean flag(String name) throws RefusedException {
        String value = query(name).orElse("false");
        return switch (value) {
            case "true", "" -> true;
            case "false" -> false;
            default -> throw invalid("The parameter " + name + " must be true or false, not " + value);
        };
    }

    /** Returns a query parameter that must be a number from 0 to {@code max}. */
    default int number(String name, int ifAbsent, int max) throws RefusedException {
        String value = query(name).orElse(String.valueOf(ifAbsent));
        if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) > max) {
            throw invalid("The parameter " + name + " must be a number from 0 to " + max + ", not " + value);
        }
        return Integer.parseInt(value);
    }

    /** Parses a path parameter as a host id. */
    default HostId host(String name) throws RefusedException {
        return hostId(pathParameter(name));
    }

    /**
     * Sets the {@code Location} header to the URL of the {@link org.bowline.api.operation.Operation} that continues to
     * run after the response is sent.
     */
    default void locateOperation(String id) {
        setHeader("Location", "/api/v1/operations/" + id);
    }

    /** Parses a host id, and refuses a malformed one with {@link Refusal#HOST_UNKNOWN}. */
    static HostId hostId(String text) throws RefusedException {
        try {
            return new HostId(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "No host has the id " + text, e);
        }
    }

    /** Creates a {@code REQUEST_INVALID} refusal with the given detail. */
    static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.REQUEST_INVALID, detail);
    }
}
