package org.bowline.spi.rest;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.plan.Plan;

/**
 * An HTTP method and path, with the required role and a description for OpenAPI. Immutable; create one with
 * {@link #of}. A modifying request is refused if it has a query parameter or a body that its route does not declare, so
 * that a misspelt {@code dryRun} never triggers the real change.
 *
 * @param method the HTTP method; a {@code GET} route also serves {@code HEAD}
 * @param path the path under {@code /api/v1}, with parameters in braces, such as {@code /hosts/{id}}
 * @param role the minimum role that a client needs
 * @param summary a description of the route, for OpenAPI
 * @param responses the responses other than refusals; if there are none, the route responds with 204
 * @param anyHost whether a host that is not a leader accepts a non-JSON body
 */
public record Route(
        String method,
        String path,
        Role role,
        String summary,
        Handler handler,
        List<Parameter> parameters,
        Optional<Body> body,
        List<Response> responses,
        boolean anyHost) {
    private static final String JSON = "application/json";

    public Route {
        if (!path.matches("(/([\\w.-]+|\\{\\w+}))+") || !method.matches("GET|POST|PUT|PATCH|DELETE|OPTIONS")) {
            throw new IllegalArgumentException("invalid route: " + method + " " + path);
        }
        parameters = List.copyOf(parameters);
        responses = List.copyOf(responses);
    }

    /** Handles requests. Called concurrently on the HTTP server's threads, and may block. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Handles one request.
         *
         * @throws IOException if the request fails; a {@link org.bowline.api.RefusedException} is sent as a problem
         *     response, and any other exception as status 500
         */
        void handle(Exchange exchange) throws IOException;
    }

    /**
     * A request parameter.
     *
     * @param in the location of the parameter: {@code query} or {@code header}
     */
    public record Parameter(String in, String name, String description) {}

    /**
     * A request or response body.
     *
     * @param type the record that is sent as JSON, or {@code void.class} for other media types
     * @param list whether the body is an {@link ItemList} of that type
     */
    public record Body(String mediaType, Class<?> type, boolean list) {}

    /**
     * A possible response of a route.
     *
     * @param body the response body, or empty if there is none
     */
    public record Response(int status, Optional<Body> body) {}

    /** A partially built route that does not have a summary yet. */
    @FunctionalInterface
    public interface Draft {
        /** Returns the route, which has no parameters or request body yet. */
        Route describedAs(String summary);
    }

    /** Starts building a route. */
    public static Draft of(String method, String path, Role role, Handler handler) {
        return summary ->
                new Route(method, path, role, summary, handler, List.of(), Optional.empty(), List.of(), false);
    }

    /** Adds a query parameter. */
    public Route withQuery(String name, String description) {
        return with(new Parameter("query", name, description));
    }

    /** Documents a request header. */
    public Route withHeader(String name, String description) {
        return with(new Parameter("header", name, description));
    }

    /**
     * Adds the {@code dryRun} query parameter. If it is true, the handler must respond with a plan of the given type
     * and change nothing.
     */
    public Route withDryRun(Class<?> plan) {
        return withQuery("dryRun", "If true, returns the plan without changing anything.")
                .returns(plan);
    }

    /**
     * Adds the query parameters of a change that has a {@link Plan}. In a {@linkplain Exchange#dryRun dry run}, the
     * handler must respond with the plan. Otherwise it must pass {@link Exchange#approval} to the code that makes the
     * change.
     */
    public Route withPlan() {
        return withDryRun(Plan.class)
                .withQuery("plan", "The fingerprint from a dry run. The request is refused if the plan has changed.")
                .withQuery("accept", "The consents to give without a fingerprint, separated by commas.");
    }

    /** Adds a JSON request body, which the handler reads with {@link Exchange#body}. */
    public Route withBody(Class<?> type) {
        return with(new Body(JSON, type, false));
    }

    /**
     * Adds a non-JSON request body, which the handler reads with {@link Exchange#input}. Only a leader accepts the
     * body, unless you also call {@link #onAnyHost}.
     */
    public Route withBody(String mediaType) {
        return with(new Body(mediaType, void.class, false));
    }

    /** Lets every host accept the non-JSON request body. Use it if the request does not change the group's state. */
    public Route onAnyHost() {
        return new Route(method, path, role, summary, handler, parameters, body, responses, true);
    }

    /** Returns whether the route has a non-JSON request body. */
    public boolean streamsBody() {
        return body.isPresent() && body.get().type() == void.class;
    }

    /** Adds a JSON response with status 200. */
    public Route returns(Class<?> type) {
        return returns(200, type);
    }

    /** Adds a JSON response. */
    public Route returns(int status, Class<?> type) {
        return with(new Response(status, Optional.of(new Body(JSON, type, false))));
    }

    /** Adds a non-JSON response. */
    public Route returns(int status, String mediaType) {
        return with(new Response(status, Optional.of(new Body(mediaType, void.class, false))));
    }

    /** Adds a response without a body. */
    public Route returns(int status) {
        return with(new Response(status, Optional.empty()));
    }

    /** Adds a response with status 200 whose body is an {@link ItemList} of the given type. */
    public Route returnsList(Class<?> item) {
        return with(new Response(200, Optional.of(new Body(JSON, item, true))));
    }

    private Route with(Parameter added) {
        return new Route(method, path, role, summary, handler, append(parameters, added), body, responses, anyHost);
    }

    private Route with(Body added) {
        return new Route(method, path, role, summary, handler, parameters, Optional.of(added), responses, anyHost);
    }

    private Route with(Response added) {
        return new Route(method, path, role, summary, handler, parameters, body, append(responses, added), anyHost);
    }

    private static <T> List<T> append(List<T> list, T added) {
        return Stream.concat(list.stream(), Stream.of(added)).toList();
    }
}
