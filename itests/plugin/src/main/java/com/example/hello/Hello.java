package com.example.hello;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Says hello to every other host: {@code GET /api/v1/hello}. */
@Component
@RoutePaths("/hello")
public final class Hello implements Routes, ProtocolHandler {
    private final Host host;
    private final Group group;
    private final Peers peers;

    @Activate
    public Hello(@Reference Host host, @Reference Group group, @Reference Peers peers) {
        this.host = host;
        this.group = group;
        this.peers = peers;
    }

    @Override
    public String protocol() {
        return "hello/1";
    }

    /** Another host has opened a stream to this one, over whichever transport. */
    @Override
    public void handle(Channel channel) throws IOException {
        channel.output().write(("hello from " + host.facts().name()).getBytes(UTF_8));
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/hello", Role.VIEWER, "Greets the other hosts.", this::greet)
                .returnsList(String.class));
    }

    private void greet(Exchange exchange) throws IOException {
        List<String> replies = new ArrayList<>();
        for (Member member : group.view().members()) {
            if (!member.id().equals(group.view().self())) {
                try (Channel channel = peers.open(member.id(), protocol())) {
                    replies.add(new String(channel.input().readAllBytes(), UTF_8));
                } catch (IOException e) {
                    replies.add(member.facts().name() + ": " + e.getMessage());
                }
            }
        }
        exchange.respond(new ItemList<>(replies));
    }
}
