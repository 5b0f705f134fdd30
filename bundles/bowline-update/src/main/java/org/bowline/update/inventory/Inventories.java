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
import org.bowline.api.update.Inventory;
import org.bowline.base.rpc.Rpc;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/**
 * Serves this agent's inventory and queries the inventories of other agents over {@code update/1}. The inventory is
 * cached for one second, so that a peer cannot keep the framework busy.
 */
@Component(service = {Inventories.class, ProtocolHandler.class})
public final class Inventories implements ProtocolHandler {
    /** The protocol name. */
    static final String PROTOCOL = "update/1";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_RESPONSE = 1 << 20; // bytes
    private static final Duration CACHE_TTL = Duration.ofSeconds(1);

    private enum Operation {
        INVENTORY
    }

    private final Supplier<Inventory> own;
    private final Group group;
    private final Rpc rpc;
    private @Nullable Inventory cached; // guarded by this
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
        this.rpc = new Rpc(peers, PROTOCOL, TIMEOUT, MAX_RESPONSE);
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
        try {
            return rpc.call(host, Operation.INVENTORY, "", Inventory.class);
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
        Rpc.serve(channel, (client, request) -> switch (request.operation(Operation.class)) {
            case INVENTORY -> recentInventory();
        });
    }

    private synchronized Inventory recentInventory() {
        long now = System.nanoTime();
        if (cached == null || now - cachedAt > CACHE_TTL.toNanos()) {
            cached = own.get();
            cachedAt = now;
        }
        return cached;
    }
}
