package org.bowline.update.inventory;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;
import org.bowline.api.update.Inventory;
import org.bowline.base.json.Json;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/**
 * Serves this agent's inventory and queries the inventories of other agents over {@code update/1}. The request is a
 * single byte; the response is a four-byte length followed by JSON. Responses are cached and shared for one second, so
 * a peer that sends many requests and reads slowly cannot exhaust memory.
 */
@Component(service = {Inventories.class, ProtocolHandler.class})
public final class Inventories implements ProtocolHandler {
    /** The protocol name. */
    static final String PROTOCOL = "update/1";

    private static final int INVENTORY = 1; // the request type
    private static final int MAX_RESPONSE_SIZE = 1 << 20; // bytes
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration CACHE_TTL = Duration.ofSeconds(1);

    private final Supplier<Inventory> own;
    private final Group group;
    private final Peers peers;
    private byte[] response = new byte[0]; // guarded by this
    private long cachedAt; // nanoTime; guarded by this

    @Activate
    public Inventories(
            BundleContext context,
            @Reference ServiceComponentRuntime components,
            @Reference Group group,
            @Reference Peers peers) {
        this(new OwnInventory(context, components)::now, group, peers);
    }

    public Inventories(Supplier<Inventory> own, Group group, Peers peers) {
        this.own = own;
        this.group = group;
        this.peers = peers;
    }

    /**
     * Returns the inventory of a member. Blocks for up to 10 s after connecting.
     *
     * @throws RefusedException {@code HOST_UNKNOWN}, {@code PEER_UNREACHABLE}
     */
    public Inventory of(HostId host) throws IOException {
        GroupView view = group.view();
        if (host.equals(view.self())) {
            return own.get();
        }
        if (view.member(host).isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "Host " + host + " is not a member of this group");
        }
        try (Channel channel = peers.open(host, PROTOCOL)) {
            channel.output().write(INVENTORY);
            channel.output().flush();
            return Json.read(Frames.receive(channel, MAX_RESPONSE_SIZE, TIMEOUT), Inventory.class);
        } catch (IOException e) {
            String name = view.name(host);
            throw new RefusedException(Refusal.PEER_UNREACHABLE, name + " is not responding: " + e.getMessage(), e);
        }
    }

    @Override
    public String protocol() {
        return PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        channel.readTimeout(TIMEOUT);
        if (channel.input().read() != INVENTORY) {
            throw new IOException("Unknown request type; expected an inventory request");
        }
        channel.output().write(response());
        channel.output().flush();
        channel.input().read(); // wait for the peer to close, so that the response is not truncated
    }

    private synchronized byte[] response() throws IOException {
        long now = System.nanoTime();
        if (response.length == 0 || now - cachedAt > CACHE_TTL.toNanos()) {
            byte[] json = Json.MAPPER.writeValueAsBytes(own.get());
            if (json.length > MAX_RESPONSE_SIZE) {
                throw new IOException("The inventory is too large to send: " + json.length + " bytes");
            }
            response = Frames.of(json);
            cachedAt = now;
        }
        return response;
    }
}
