package org.bowline.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The list of trusted members in {@code data/identity/members.json}. It is loaded before the service is registered, and
 * therefore before any connection is made. If the file is damaged, this host trusts only itself until the list is
 * restored from the group's state.
 */
@Component
public final class DiskTrust implements Trust {
    static final String FILE = "members.json";
    private static final String PAIRING = "pair/";

    private record Members(long revision, List<TrustedHost> members) {}

    private final StateFile file;
    private final ChangeListeners listeners = new ChangeListeners();
    private volatile Map<HostId, TrustedHost> members;

    @Activate
    public DiskTrust(BundleContext context, @Reference Identity identity) throws IOException {
        this(AgentFolders.of(context).data(), identity);
    }

    /**
     * @param data the agent's data directory
     * @param identity this host's identity, which is all that is trusted until members are added
     * @throws IOException if a disk error occurs
     */
    public DiskTrust(Path data, Identity identity) throws IOException {
        file = IdentityFolder.file(data, FILE);
        Optional<Map<HostId, TrustedHost>> stored =
                file.readOrDelete(bytes -> byId(Json.read(bytes, Members.class).members()));
        members = stored.orElseGet(() -> byId(List.of(self(identity))));
    }

    @Override
    public Optional<TrustedHost> find(HostId host) {
        return Optional.ofNullable(members.get(host));
    }

    @Override
    public Collection<TrustedHost> all() {
        return members.values();
    }

    @Override
    public boolean mayOpen(HostId host, String protocol) {
        return protocol.startsWith(PAIRING) || members.containsKey(host);
    }

    @Override
    public void replace(Collection<TrustedHost> next, long revision) throws IOException {
        Map<HostId, TrustedHost> nextById = byId(next);
        try {
            synchronized (file) {
                members = retained(nextById.keySet()); // revoke access even if the write fails
                file.write(Json.MAPPER.writeValueAsBytes(new Members(revision, List.copyOf(next))));
                members = nextById;
            }
        } finally {
            listeners.notifyListeners();
        }
    }

    private Map<HostId, TrustedHost> retained(Set<HostId> next) {
        Map<HostId, TrustedHost> retained = new LinkedHashMap<>(members);
        retained.keySet().retainAll(next);
        return Collections.unmodifiableMap(retained);
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }

    private static TrustedHost self(Identity identity) {
        byte[] key = identity.certificate().getPublicKey().getEncoded();
        return new TrustedHost(identity.id(), Base64.getEncoder().encodeToString(key), List.of());
    }

    private static Map<HostId, TrustedHost> byId(Collection<TrustedHost> hosts) {
        Map<HostId, TrustedHost> byId = new LinkedHashMap<>();
        for (TrustedHost host : hosts) {
            if (!HostId.of(Base64.getDecoder().decode(host.key())).equals(host.id())) {
                throw new IllegalArgumentException("the key of member " + host.id() + " does not match its id");
            }
            byId.put(host.id(), host);
        }
        return Collections.unmodifiableMap(byId);
    }
}
