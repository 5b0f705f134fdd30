package org.bowline.applications.origin;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.MemoryBudget;
import org.bowline.applications.state.PrivateSecrets;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link KeptValues} of each origin, which never change. A Secret carries them to the other control-plane nodes,
 * and each node's file creates that Secret again in a restored or a new cluster. Calls block on the API server.
 */
record ValueStore(KubernetesAccess kubernetes, ValueFiles files) {
    static final PrivateSecrets SECRETS = new PrivateSecrets("values");

    private static final Logger LOG = LoggerFactory.getLogger(ValueStore.class);

    void put(String id, KeptValues values) throws IOException {
        byte[] json = Json.bytes(values);
        SECRETS.write(kubernetes.api(), id, json);
        try {
            files.save(id, json);
        } catch (IOException e) { // the Secret suffices until replicate() succeeds
            LOG.warn("Cannot store the kept values {} on this host; will retry: {}", id, e.toString());
        }
    }

    Optional<KeptValues> get(String id) throws IOException {
        Optional<byte[]> local = files.read(id);
        Optional<byte[]> json = local.isPresent() ? local : SECRETS.read(kubernetes.api(), id);
        if (json.isEmpty()) {
            return Optional.empty();
        }
        try (MemoryBudget budget = MemoryBudget.open("The kept values")) {
            return Optional.of(Json.read(json.get(), KeptValues.class, budget));
        } catch (MalformedJsonException e) { // its message may quote the values
            throw new IOException("The kept values " + id + " are corrupt", e);
        }
    }

    /** Creates the missing files from their Secrets, and the missing Secrets from their files. */
    void replicate(Set<String> ids, ClusterState cluster) throws IOException {
        Set<String> onDisk = files.ids();
        Set<String> inCluster = Set.copyOf(SECRETS.list(cluster));
        for (String id : ids) {
            if (inCluster.contains(id) && !onDisk.contains(id)) {
                Optional<byte[]> json = SECRETS.read(kubernetes.api(), id);
                if (json.isPresent()) {
                    files.save(id, json.get());
                }
            } else if (onDisk.contains(id) && !inCluster.contains(id)) {
                Optional<byte[]> json = files.read(id);
                if (json.isPresent()) {
                    SECRETS.write(kubernetes.api(), id, json.get());
                }
            }
        }
    }
}
