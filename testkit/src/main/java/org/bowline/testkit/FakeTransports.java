package org.bowline.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Transports;

/** A fake host that offers two transports and initially has no connections. Not thread-safe. */
public final class FakeTransports implements Transports {
    /** The offered transports, preferred first. */
    public final List<String> offered = new ArrayList<>(List.of("tls", "ssh"));

    /** The transports in use for each connected host. */
    public final Map<HostId, Set<String>> inUse = new TreeMap<>();

    @Override
    public List<String> offered() {
        return List.copyOf(offered);
    }

    @Override
    public Map<HostId, Set<String>> inUse() {
        return inUse;
    }

    @Override
    public void prefer(String transport) throws RefusedException {
        if (!offered.remove(transport)) {
            throw new RefusedException(Refusal.SETTING_IN_FILE, "This host offers " + offered);
        }
        offered.add(0, transport);
    }
}
