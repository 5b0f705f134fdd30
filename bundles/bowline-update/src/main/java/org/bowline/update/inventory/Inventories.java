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
 * What runs in each agent, asked over {@code update/1}: the asker sends one byte, the answer is its length in four
 * bytes and JSON. All who ask within a second are given the same bytes, so that a host that asks often and reads slowly
 * takes no memory.
 */
@Component(service = {Inventories.class, ProtocolHandler.class})
public final class Inventories implements ProtocolHandler {
    /** The protocol's name. */
    static final String PROTOCOL = "update/1";

    private static final int INVENTORY = 1; // what is asked for
    private static final int LONGEST = 1 << 20; // bytes of an answer
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Supplier<Inventory> own;
    private final Group group;
    private final Peers peers;
    private byte[] answer = new byte[0]; // guarded by this
    private long answeredAt; // nanoTime; guarded by this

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
     * That of a member; waits for the host, at most 10 s once it is connected.
     *
     * @throws RefusedException {@code HOST_UNKNOWN}, {@code PEER_UNREACHABLE}
     */
    public Inventory of(HostId host) throws IOException {
        GroupView view = group.view();
        if (host.equals(view.self())) {
            return own.get();
        }
        if (view.member(host).isEmpty()) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "No member " + host);
        }
        try (Channel channel = peers.open(host, PROTOCOL)) {
            channel.output().write(INVENTORY);
            channel.output().flush();
            return Json.read(Frames.receive(channel, LONGEST, PATIENCE), Inventory.class);
        } catch (IOException e) {
            String name = view.name(host);
            throw new RefusedException(Refusal.PEER_UNREACHABLE, name + " does not answer: " + e.getMessage(), e);
        }
    }

    @Override
    public String protocol() {
        return PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        channel.readTimeout(PATIENCE);
        if (channel.input().read() != INVENTORY) {
            throw new IOException("another question than for the inventory");
        }
        channel.output().write(answer());
        channel.output().flush();
        channel.input().read(); // until the asker goes: its read must not be cut off
    }

    private synchronized byte[] answer() throws IOException {
        long now = System.nanoTime();
        if (answer.length == 0 || now - answeredAt > FRESH.toNanos()) {
            byte[] json = Json.MAPPER.writeValueAsBytes(own.get());
            if (json.length > LONGEST) {
                throw new IOException(json.length + " bytes of inventory are too long to send");
            }
            answer = Frames.of(json);
            answeredAt = now;
        }
        return answer;
    }
}
