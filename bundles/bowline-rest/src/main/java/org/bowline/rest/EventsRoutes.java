package org.bowline.rest;

import jakarta.servlet.AsyncContext;
import java.io.IOException;
import java.util.List;
import org.bowline.rest.http.ServletExchange;
import org.bowline.spi.rest.EventTopic.Audience;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Serves {@code /api/v1/events} as server-sent events. The stream starts with a snapshot, or with the changes since
 * {@code Last-Event-ID}, and continues with each new change.
 */
@Component
@RoutePaths("/events")
public final class EventsRoutes implements Routes {
    private final EventHub hub;

    @Activate
    public EventsRoutes(@Reference EventHub hub) {
        this.hub = hub;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/events", Role.VIEWER, exchange -> listen(ServletExchange.of(exchange)))
                .describedAs("Streams server-sent events: first a snapshot of all topics, then each topic that changes,"
                        + " and a ping every 15 s. A topic such as 'hosts' has the same JSON as the route"
                        + " with the same name.")
                .withHeader("Last-Event-ID", "Sends only the changes since that event, instead of a snapshot.")
                .withQuery("brief", "If true, the sync topic omits rows with the status Synced.")
                .returns(200, "text/event-stream"));
    }

    private void listen(ServletExchange exchange) throws IOException {
        Audience audience = new Audience(exchange.role(), exchange.reachedAt(), exchange.flag("brief"));
        exchange.setStatus(200);
        exchange.response().setContentType("text/event-stream");
        exchange.response().setCharacterEncoding("UTF-8");
        if (exchange.request().getMethod().equals("HEAD")) {
            return;
        }
        AsyncContext async = exchange.request().startAsync();
        async.setTimeout(0);
        EventStream stream = new EventStream(async, exchange.client(), audience);
        stream.begin();
        if (!hub.join(stream, exchange.header("Last-Event-ID"))) {
            stream.close();
        }
    }
}
