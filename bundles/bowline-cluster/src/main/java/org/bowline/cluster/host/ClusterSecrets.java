package org.bowline.cluster.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.base.file.StateFile;
import org.bowline.base.hash.Sha256;
import org.bowline.base.rpc.Rpc;
import org.bowline.cluster.state.ClusterSlices;

/**
 * Manages the cluster secret. It is generated on the host that creates the cluster and shared only between nodes, over
 * {@code cluster/1}. The replicated log contains only its hash. Requests from hosts outside the cluster are rejected.
 *
 * @param folder this module's data directory, which must exist
 */
public record ClusterSecrets(Path folder, ClusterSlices slices, Peers peers) {
    /** The protocol's name. */
    public static final String PROTOCOL = "cluster/1";

    private static final String SUFFIX = ".secret";
    private static final int BYTES = 32;
    private static final int MAX_RESPONSE = 4 << 10; // bytes
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private enum Operation {
        /** Takes the cluster id, and returns the secret. */
        SECRET
    }

    /** Generates the secret for a new cluster, writes it to disk and returns its hash. */
    public String create(String cluster) throws IOException {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        save(cluster, secret);
        return hash(secret);
    }

    /**
     * Returns the cluster's secret, fetching it from another node if it is not stored locally.
     *
     * @throws IOException if none of the reachable nodes has the secret
     */
    String get(Cluster cluster) throws IOException {
        Optional<String> local = load(cluster.id());
        if (local.isPresent()) {
            return local.get();
        }
        HostId self = slices.snapshot().view().self();
        List<HostId> others = cluster.nodes().stream()
                .map(Cluster.Node::host)
                .filter(host -> !host.equals(self))
                .toList();
        for (HostId host : others) {
            Optional<String> received = fetch(host, cluster);
            if (received.isPresent()) {
                save(cluster.id(), received.get());
                return received.get();
            }
        }
        throw new IOException("the cluster secret is not available from any other node yet");
    }

    /** Requests the secret from a host. Returns empty if the request fails or the response does not match the hash. */
    Optional<String> fetch(HostId host, Cluster cluster) {
        Rpc rpc = new Rpc(peers, PROTOCOL, TIMEOUT, MAX_RESPONSE);
        try {
            String secret = rpc.call(host, Operation.SECRET, cluster.id(), String.class);
            return Optional.of(secret).filter(received -> hash(received).equals(cluster.secretHash()));
        } catch (IOException e) {
            return Optional.empty(); // the caller tries the next node
        }
    }

    /** Serves another node's request for the secret. */
    public void serve(Channel channel) throws IOException {
        Cluster cluster = slices.snapshot()
                .cluster()
                .filter(now -> now.node(channel.peer()).isPresent())
                .orElseThrow(() -> new IOException(channel.peer() + " is not a cluster node"));
        Rpc.serve(channel, (client, request) -> switch (request.operation(Operation.class)) {
            case SECRET -> storedSecret(cluster, request.argument(String.class));
        });
    }

    private String storedSecret(Cluster cluster, String requestedId) throws IOException {
        Optional<String> secret = requestedId.equals(cluster.id()) ? load(cluster.id()) : Optional.empty();
        return secret.orElseThrow(() -> new IOException("the host does not have the secret of that cluster"));
    }

    private Optional<String> load(String cluster) throws IOException {
        return file(cluster).readOrDelete(ClusterSecrets::secret);
    }

    private static String secret(byte[] stored) throws IOException {
        String secret = new String(stored, StandardCharsets.US_ASCII);
        if (HexFormat.of().parseHex(secret).length != BYTES) {
            throw new IOException("invalid cluster secret length: " + secret.length());
        }
        return secret;
    }

    private void save(String cluster, String secret) throws IOException {
        file(cluster).write(secret.getBytes(StandardCharsets.US_ASCII));
    }

    /** Deletes the secret of a cluster that this host has left. */
    public void forget(String cluster) throws IOException {
        file(cluster).delete();
    }

    /** Deletes the secrets of all other clusters. */
    void keepOnly(String cluster) throws IOException {
        Path retained = folder.resolve(cluster + SUFFIX);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path each : all) {
                if (!each.equals(retained)) {
                    new StateFile(each).delete();
                }
            }
        }
    }

    private StateFile file(String cluster) {
        if (!cluster.matches("[a-z0-9]{1,32}")) {
            throw new IllegalArgumentException("invalid cluster id: " + cluster);
        }
        return new StateFile(folder.resolve(cluster + SUFFIX));
    }

    private static String hash(String secret) {
        return Sha256.hex(secret.getBytes(StandardCharsets.US_ASCII));
    }
}
