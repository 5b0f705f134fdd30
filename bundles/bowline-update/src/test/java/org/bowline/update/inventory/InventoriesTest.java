package org.bowline.update.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.transport.Channel;
import org.bowline.api.update.Inventory;
import org.bowline.api.update.Inventory.BundleRow;
import org.bowline.api.update.Inventory.ComponentRow;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class InventoriesTest {
    private static final Inventory OWN = new Inventory(List.of(new BundleRow(
            7, "org.bowline.peers", "0.1.0", "active", true, List.of(new ComponentRow("Reception", "active", "")))));

    private final TestIdentity self = new TestIdentity();
    private final TestIdentity other = new TestIdentity();
    private final MemoryGroup group = new MemoryGroup(new MemoryGroup.World(), member(self));

    private static Member member(TestIdentity host) {
        return new Member(host.id(), host.key(), TestHost.linkableFacts("a"), 0);
    }

    private byte[] response() throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        Channel client = new ScriptedChannel(
                new ByteArrayInputStream(Fuzz.framed("INVENTORY \"\"".getBytes(StandardCharsets.UTF_8))), response);
        new Inventories(() -> OWN, group, ScriptedChannel.peers(new byte[0])).handle(client);
        return response.toByteArray();
    }

    @Test
    void survivesFuzzedResponses() throws IOException {
        group.commit(Commit.of(Actor.SYSTEM, new Change.Admit(member(other))));
        assertThat(new Inventories(() -> OWN, group, ScriptedChannel.peers(response())).of(other.id()))
                .isEqualTo(OWN);

        Fuzz.feed(
                response -> {
                    try {
                        return new Inventories(() -> OWN, group, ScriptedChannel.peers(response)).of(other.id());
                    } catch (RefusedException e) {
                        return e.detail(); // shown to users
                    }
                },
                response());
    }
}
