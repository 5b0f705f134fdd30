package org.bowline.rest.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;

/**
 * One request on its way to its answer.
 *
 * @param request as the container has it
 * @param response as the container has it
 * @param client who asks
 * @param values of the names in the route's path
 */
public record Exchange(
        HttpServletRequest request, HttpServletResponse response, Client client, Map<String, String> values) {
    private static final String RECEIVED = "org.bowline.rest.received";

    /** Bytes of an answer that the connection takes whole, however slow its reader is. */
    private static final int AT_ONCE = 16 << 10;

    private static final Object LARGE = new Object(); // one for the JVM, like the heap

    /** Characters of an unknown name that a refusal repeats. */
    private static final int MAX_NAME = 64;

    private record NoFields() {}

    /** The value of a name in the route's path. */
    public String value(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("route without {" + name + "}");
        }
        return value;
    }

    /** The host that the path names. */
    public HostId host(String name) throws RefusedException {
        return hostId(value(name));
    }

    /** The host that a text names. */
    public static HostId hostId(String text) throws RefusedException {
        try {
            return new HostId(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "No host has the id " + text, e);
        }
    }

    /** A parameter of the query; the body is never looked at for it. */
    public Optional<String> query(String name) throws RefusedException {
        String query = request.getQueryString();
        for (String pair : query == null ? new String[0] : query.split("&")) {
            int equals = pair.indexOf('=');
            if (name.equals(equals < 0 ? pair : pair.substring(0, equals))) {
                return Optional.of(equals < 0 ? "" : decoded(pair.substring(equals + 1)));
            }
        }
        return Optional.empty();
    }

    /** @throws RefusedException {@code REQUEST_INVALID} if the query has a parameter that is not one of these */
    void refuseParametersExcept(Set<String> known) throws RefusedException {
        for (String pair :
                Objects.requireNonNullElse(request.getQueryString(), "").split("&")) {
            String name = pair.split("=", 2)[0];
            if (!pair.isEmpty() && !known.contains(name)) {
                throw unknown("query parameter", name, known);
            }
        }
    }

    /** @throws RefusedException {@code REQUEST_INVALID} if there is a body other than an empty JSON object */
    void refuseFields() throws IOException {
        if (request.getContentLengthLong() > 0 || header("Transfer-Encoding").isPresent()) {
            body(NoFields.class);
        }
    }

    private static RefusedException unknown(String kind, String name, Collection<?> known) {
        String shown = name.substring(0, Math.min(name.length(), MAX_NAME)).replaceAll("[^\\x20-\\x7e]", "?");
        String expected = known.isEmpty()
                ? "this request takes none"
                : known.stream().map(String::valueOf).sorted().collect(Collectors.joining(", ", "expected ", ""));
        return invalid("Unknown %s \"%s\"; %s".formatted(kind, shown, expected));
    }

    private static String decoded(String text) throws RefusedException {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid("The query is not percent-encoded");
        }
    }

    /** Whether the query asks what would happen, instead of doing it. */
    public boolean dryRun() throws RefusedException {
        return flag("dryRun");
    }

    /** A parameter of the query that is true or false; false if it is not there. */
    public boolean flag(String name) throws RefusedException {
        String asked = query(name).orElse("false");
        return switch (asked) {
            case "true", "" -> true;
            case "false" -> false;
            default -> throw invalid(name + " is " + asked + ", expected true or false");
        };
    }

    /** A parameter of the query that is a number from 0 to {@code most}. */
    public int number(String name, int usual, int most) throws RefusedException {
        String asked = query(name).orElse(String.valueOf(usual));
        if (!asked.matches("[0-9]{1,9}") || Integer.parseInt(asked) > most) {
            throw invalid(name + " is " + asked + ", expected 0 to " + most);
        }
        return Integer.parseInt(asked);
    }

    /** How long the query asks to wait, such as {@code ?wait=30s}: zero to a minute. */
    public Duration waiting() throws RefusedException {
        String asked = query("wait").orElse("0s");
        String digits = asked.endsWith("s") ? asked.substring(0, asked.length() - 1) : asked;
        if (!digits.matches("[0-9]{1,2}") || Integer.parseInt(digits) > 60) {
            throw invalid("wait is " + asked + ", expected 0s to 60s");
        }
        return Duration.ofSeconds(Integer.parseInt(digits));
    }

    /** A header of the request. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeader(name));
    }

    /**
     * At which address the client reached this host: the one that they typed, or if they typed a name the one that it
     * led to.
     */
    public String reachedAt() {
        String typed = request.getServerName();
        String bare = typed.startsWith("[") ? typed.substring(1, typed.length() - 1) : typed;
        return IpLiteral.parse(bare).isPresent() ? bare : request.getLocalAddr();
    }

    /** The client as the log of changes names it. */
    public Actor actor() {
        return client.actor();
    }

    /**
     * The body as JSON; an empty one is an empty object. A field that the type does not have is refused.
     *
     * @throws RefusedException {@code REQUEST_TOO_LARGE}, {@code REQUEST_TOO_SLOW}, {@code REQUEST_INVALID}
     */
    public <T> T body(Class<T> type) throws IOException {
        byte[] body = request.getAttribute(RECEIVED) instanceof byte[] received
                ? received
                : RequestBody.read(request, RestJson.MAX_BODY);
        try {
            byte[] json = body.length == 0 ? "{}".getBytes(StandardCharsets.US_ASCII) : body;
            T value = RestJson.mapper()
                    .readerFor(type)
                    .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
            if (value == null) {
                throw invalid("The body is null");
            }
            return value;
        } catch (UnrecognizedPropertyException e) {
            throw unknown("field", e.getPropertyName(), Objects.requireNonNullElse(e.getKnownPropertyIds(), Set.of()));
        } catch (JsonProcessingException e) {
            // Its message would quote the body, which may hold a secret.
            var at = e.getLocation();
            String where = at == null ? "" : " (byte " + at.getByteOffset() + ")";
            throw invalid("The body is not the JSON that is expected" + where);
        }
    }

    /**
     * Waits for the body, which {@link #body} then has at once. For what only so many may do at a time: none of them
     * waits for the network.
     */
    public void receive() throws IOException {
        request.setAttribute(RECEIVED, RequestBody.read(request, RestJson.MAX_BODY));
    }

    /** The body as it is, for content. */
    public InputStream input() throws IOException {
        return new RequestBody(request);
    }

    /** Answers a value as JSON. */
    public void answer(int status, Object value) throws IOException {
        answer(status, "application/json", value);
    }

    /**
     * Answers a value as JSON under a media type of its own. A slow reader of a large one holds no thread, if the
     * servlet supports asynchronous requests.
     *
     * @throws RefusedException {@code BEING_UPDATED} if slow readers hold too much already
     */
    public void answer(int status, String mediaType, Object value) throws IOException {
        send(status, mediaType, RestJson.bytes(value));
    }

    /**
     * Like {@link #answer(Object)}, for a value that grows with the catalog. Only one such value is built at a time,
     * and other callers block.
     */
    public void answerLarge(Supplier<Object> value) throws IOException {
        byte[] body;
        synchronized (LARGE) {
            body = RestJson.bytes(value.get());
        }
        send(HttpServletResponse.SC_OK, "application/json", body);
    }

    private void send(int status, String mediaType, byte[] body) throws IOException {
        response.setStatus(status);
        response.setContentType(mediaType);
        boolean slow = body.length > AT_ONCE && request.getMethod().equals("GET");
        if (slow && request.isAsyncSupported()) {
            answer(BufferedResponse.of(body), body.length);
            return;
        }
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    /** Answers a value as JSON. */
    public void answer(Object value) throws IOException {
        answer(HttpServletResponse.SC_OK, value);
    }

    /**
     * Answers so many bytes, and closes them in the end. It returns at once and holds no thread while the reader is
     * slow; the servlet has to support asynchronous requests.
     */
    public void answer(InputStream bytes, long length) throws IOException {
        response.setContentLengthLong(length);
        if (request.getMethod().equals("HEAD")) {
            bytes.close();
        } else {
            AnswerStream.send(this, bytes, length);
        }
    }

    /** Says where the operation of that id is followed, which goes on after the answer. */
    public void goesOn(String id) {
        response.setHeader("Location", RestContext.PATH + "/operations/" + id);
    }

    /** Answers that it is done. */
    public void done() {
        response.setStatus(HttpServletResponse.SC_NO_CONTENT);
    }

    /** A refusal of what was asked. */
    public static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.REQUEST_INVALID, detail);
    }
}
