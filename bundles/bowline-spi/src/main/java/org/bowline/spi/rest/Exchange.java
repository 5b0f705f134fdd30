package org.bowline.spi.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * One request and its response. Use it only on the handler's thread, and respond at most once; if the handler does not
 * respond, the status is 204. Methods that read the request refuse invalid input with {@link Refusal#REQUEST_INVALID}.
 */
@ProviderType
public interface Exchange {
    /** Writes a response body. It must not close the stream. */
    @FunctionalInterface
    interface BodyWriter {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Who sent the request, for the audit log. */
    Actor actor();

    /** The client's role, which covers that of the route. */
    Role role();

    /** The client's IP address. */
    String remoteAddress();

    /** The value of a parameter in the route's path. */
    String pathParameter(String name);

    /** The decoded value of a query parameter; an empty string if it has no value. */
    Optional<String> query(String name) throws RefusedException;

    /** A request header. */
    Optional<String> header(String name);

    /**
     * Reads the body as JSON, and blocks for at most 10 s. An empty body is an empty object. Unknown fields are
     * refused, and so are missing ones, unless their component is primitive or an {@link Optional}.
     *
     * @throws RefusedException also {@code REQUEST_TOO_LARGE} above {@link ApiJson#MAX_BODY}, and
     *     {@code REQUEST_TOO_SLOW}
     */
    <T> T body(Class<T> type) throws IOException;

    /** The body as it arrives, without a size limit. The caller need not close it. */
    InputStream input() throws IOException;

    /** Sets a response header; call it before responding. */
    void setHeader(String name, String value);

    /** Responds with a value as JSON; with a status of 4xx, as {@code application/problem+json}. */
    void respond(int status, Object value) throws IOException;

    /**
     * Responds with status 200 and streams the body. The writer is not called for {@code HEAD}. If it fails half-way,
     * the connection is dropped.
     */
    void stream(String mediaType, BodyWriter body) throws IOException;

    /** Responds with a status and no body. */
    void setStatus(int status);

    /** Responds with status 200 and a value as JSON. */
    default void respond(Object value) throws IOException {
        respond(200, value);
    }

    /** Refuses a client whose role does not cover {@code needed}, for requests that need more than their route. */
    default void require(Role needed) throws RefusedException {
        if (!role().covers(needed)) {
            String detail = "This request requires the role " + needed.word();
            throw role() == Role.ANYONE
                    ? new RefusedException(Refusal.SIGN_IN_REQUIRED, detail)
                    : new RefusedException(Refusal.FORBIDDEN, detail + "; yours is " + role().word());
        }
    }

    /** Whether the client asks only for the plan; see {@link Route#withDryRun}. */
    default boolean dryRun() throws RefusedException {
        return flag("dryRun");
    }

    /** A boolean query parameter; false if it is absent. */
    default boolean flag(String name) throws RefusedException {
        String value = query(name).orElse("false");
        return switch (value) {
            case "true", "" -> true;
            case "false" -> false;
            default -> throw invalid(name + " is " + value + ", expected true or false");
        };
    }

    /** A query parameter that is a number from 0 to {@code max}. */
    default int number(String name, int ifAbsent, int max) throws RefusedException {
        String value = query(name).orElse(String.valueOf(ifAbsent));
        if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) > max) {
            throw invalid(name + " is " + value + ", expected 0 to " + max);
        }
        return Integer.parseInt(value);
    }

    /** A parameter in the route's path that is a host id. */
    default HostId host(String name) throws RefusedException {
        return hostId(pathParameter(name));
    }

    /** Points the client to the {@link org.bowline.api.operation.Operation} that continues after the response. */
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

    /** The refusal of an invalid request. */
    static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.REQUEST_INVALID, detail);
    }
}
