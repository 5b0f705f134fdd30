package org.bowline.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.IpLiteral;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** The servlet-based implementation of {@link Exchange}, with extra methods for this module's own routes. */
public record ServletExchange(
        HttpServletRequest request,
        HttpServletResponse response,
        Client client,
        Map<String, String> pathParameters,
        Admission admission)
        implements Exchange {
    private static final String RECEIVED = "org.bowline.rest.received";

    /** The size in bytes of the largest response that can be written without blocking, even to a slow client. */
    private static final int MAX_SYNC_RESPONSE = 16 << 10;

    private static final Object LARGE = new Object(); // static, because all requests share one heap

    /** The maximum length of an unknown name when it is quoted in a refusal. Longer names are truncated. */
    private static final int MAX_NAME = 64;

    private record NoFields() {}

    /** Casts an exchange that was passed to one of this module's handlers. */
    public static ServletExchange of(Exchange exchange) {
        return (ServletExchange) exchange;
    }

    @Override
    public Actor actor() {
        return new Actor(client.name(), "rest");
    }

    @Override
    public String account() {
        return client.account();
    }

    @Override
    public Role role() {
        return client.role();
    }

    @Override
    public String remoteAddress() {
        return request.getRemoteAddr();
    }

    @Override
    public String pathParameter(String name) {
        return Objects.requireNonNull(pathParameters.get(name), () -> "The route has no {" + name + "}");
    }

    /** Parses the query string directly, because {@code getParameter} would consume a form body. */
    @Override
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

    /** @throws RefusedException {@code REQUEST_INVALID} if the query has a parameter that is not in {@code known} */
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
        return Exchange.invalid("Unknown %s \"%s\"; %s".formatted(kind, shown, expected));
    }

    private static String decoded(String text) throws RefusedException {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Exchange.invalid("The query string has invalid percent-encoding");
        }
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeader(name));
    }

    /**
     * Returns the IP address that the client used to reach this host: the address in the URL, or the local address of
     * the connection if the URL contains a host name.
     */
    public String reachedAt() {
        String serverName = request.getServerName();
        String bare = serverName.startsWith("[") ? serverName.substring(1, serverName.length() - 1) : serverName;
        return IpLiteral.parse(bare).isPresent() ? bare : request.getLocalAddr();
    }

    @Override
    public <T> T body(Class<T> type) throws IOException {
        byte[] body = request.getAttribute(RECEIVED) instanceof byte[] received
                ? received
                : RequestBody.read(request, ApiJson.MAX_BODY);
        try {
            byte[] json = body.length == 0 ? "{}".getBytes(StandardCharsets.US_ASCII) : body;
            ObjectReader reader =
                    ApiJson.MAPPER.readerFor(type).with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
            Object value = Json.read(json, reader, budget());
            requireFields(value, "body");
            return type.cast(Objects.requireNonNull(value));
        } catch (MalformedJsonException e) {
            if (e.getCause() instanceof UnrecognizedPropertyException field) {
                throw unknown(
                        "field",
                        field.getPropertyName(),
                        Objects.requireNonNullElse(field.getKnownPropertyIds(), Set.of()));
            }
            // Do not use the exception's message: it quotes the body, which may contain a secret.
            var at = e.getCause() instanceof JacksonException parser ? parser.getLocation() : null;
            String where = at == null ? "" : " (byte " + at.getByteOffset() + ")";
            throw Exchange.invalid("The request body is not valid JSON in the expected format" + where);
        }
    }

    private static void requireFields(@Nullable Object value, String name) throws RefusedException {
        if (value == null) {
            throw Exchange.invalid("\"" + name + "\" is missing or null");
        }
        if (value instanceof Optional<?> optional && optional.isPresent()) {
            requireFields(optional.get(), name);
        } else if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                requireFields(element, name + "[]");
            }
        } else if (value instanceof Record) {
            for (var field : JsonSchemas.fields(ApiJson.MAPPER.constructType(value.getClass()))) {
                field.getAccessor().fixAccess(true);
                requireFields(field.getAccessor().getValue(value), field.getName());
            }
        }
    }

    /**
     * Reads and buffers the body so that {@link #body} does not block. Call this before acquiring a scarce resource;
     * otherwise a slow client could tie it up.
     */
    public void receive() throws IOException {
        request.setAttribute(RECEIVED, RequestBody.read(request, ApiJson.MAX_BODY));
    }

    @Override
    public InputStream input() throws IOException {
        return admission.input(request);
    }

    @Override
    public MemoryBudget budget() {
        return admission.budget();
    }

    @Override
    public void setHeader(String name, String value) {
        response.setHeader(name, value);
    }

    @Override
    public void setStatus(int status) {
        response.setStatus(status);
    }

    @Override
    public void stream(String mediaType, BodyWriter body) throws IOException {
        response.setStatus(HttpServletResponse.SC_OK);
        response.setContentType(mediaType);
        if (!request.getMethod().equals("HEAD")) {
            try (Subscription slot = admission.admitResponse()) {
                body.writeTo(response.getOutputStream());
            }
        }
    }

    /**
     * Sends a large value asynchronously, so that a slow client does not block a thread.
     *
     * @throws RefusedException {@code BEING_UPDATED} if slow clients already hold too much memory
     */
    @Override
    public void respond(int status, Object value) throws IOException {
        send(status, status / 100 == 4 ? Problem.MEDIA_TYPE : "application/json", ApiJson.bytes(value));
    }

    @Override
    public void respond(String mediaType, byte[] body) throws IOException {
        send(HttpServletResponse.SC_OK, mediaType, body);
    }

    /**
     * Like {@link #respond(Object)}, but for a value whose size grows with the catalog. Only one such value is built at
     * a time; other callers block.
     */
    public void respondLarge(Supplier<Object> value) throws IOException {
        byte[] body;
        synchronized (LARGE) {
            body = ApiJson.bytes(value.get());
        }
        send(HttpServletResponse.SC_OK, "application/json", body);
    }

    private void send(int status, String mediaType, byte[] body) throws IOException {
        response.setStatus(status);
        response.setContentType(mediaType);
        boolean slow = body.length > MAX_SYNC_RESPONSE && request.getMethod().equals("GET");
        if (slow && request.isAsyncSupported()) {
            respond(BufferedResponse.of(body), body.length);
            return;
        }
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    /**
     * Sends {@code length} bytes from the stream and then closes it. Returns immediately, and does not block a thread
     * if the client is slow. The servlet must support asynchronous requests.
     */
    public void respond(InputStream bytes, long length) throws IOException {
        response.setContentLengthLong(length);
        if (request.getMethod().equals("HEAD")) {
            bytes.close();
        } else {
            ResponseStream.send(this, bytes, length);
        }
    }
}
