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
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.base.file.StateFile;
import org.bowline.base.hash.Sha256;
import org.bowline.base.rpc.Rpc;
import org.bowline.cluster.state.ClusterSlices;

/**
 * Manages the cluster secret. It is generated on the host that creates the cluster or rotates its keys, and shared only
 * between nodes, over {@code cluster/1}. The replicated log contains only its hash. Requests from hosts outside the
 * cluster are rejected.
 *
 * <p>A node stores the secret that it uses, the hashes of those that it has replaced, and a new secret that it has
 * proposed to the log. Thread-safe.
 *
 * @param folder this module's data directory, which must exist
 */
public record ClusterSecrets(Path folder, ClusterSlices slices, Peers peers) {
    /** The protocol's name. */
    public static final String PROTOCOL = "cluster/1";

    private static final String SUFFIX = ".secret";
    private static final String PROPOSED = ".proposed";
    private static final String REPLACED = ".replaced";
    private static final int BYTES = 32;
    private static final int MAX_RESPONSE = 4 << 10; // bytes
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private enum Operation {
        /** Takes the cluster id, and returns the secret. */
        SECRET
    }

    /**
     * The result of {@link #get}.
     *
     * @param secret the newest secret that this node has; empty if it has none
     * @param status whether that is the one that the log names
     */
    record Lookup(Optional<String> secret, SecretReport.Secret status) {
        @Override
        public String toString() {
            return status.toString();
        }
    }

    /** Generates a secret, writes it to disk and returns its hash. It is used once that hash has been committed. */
    public synchronized String create(String cluster) throws IOException {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        file(cluster, PROPOSED).write(secret.getBytes(StandardCharsets.US_ASCII));
        return hash(secret);
    }

    /**
     * Returns the cluster's secret, fetching it from another node if it is not stored locally.
     *
     * @param holders the nodes that report having it. A node with an earlier secret asks no others, because their
     *     timeouts would delay its role
     */
    Lookup get(Cluster cluster, Predicate<HostId> holders) throws IOException {
        Optional<String> used = load(cluster.id(), SUFFIX);
        if (used.filter(secret -> matches(secret, cluster)).isPresent()) {
            return new Lookup(used, SecretReport.Secret.HELD);
        }
        if (replaced(cluster.id()).contains(cluster.secretHash())) {
            return new Lookup(used, SecretReport.Secret.REPLACED);
        }
        Optional<String> next =
                stored(cluster).or(() -> fetchFromAny(cluster, used.isEmpty() ? host -> true : holders));
        if (next.isEmpty()) {
            return new Lookup(used, SecretReport.Secret.MISSING);
        }
        switchTo(cluster.id(), next.get());
        return new Lookup(next, SecretReport.Secret.HELD);
    }

    private Optional<String> fetchFromAny(Cluster cluster, Predicate<HostId> asked) {
        GroupView view = slices.snapshot().view();
        for (Cluster.Node node : cluster.nodes()) {
            HostId host = node.host();
            if (!host.equals(view.self()) && view.member(host).isPresent() && asked.test(host)) {
                Optional<String> received = fetch(host, cluster);
                if (received.isPresent()) {
                    return received;
                }
            }
        }
        return Optional.empty();
    }

    private synchronized void switchTo(String cluster, String secret) throws IOException {
        Optional<String> previous = load(cluster, SUFFIX);
        if (previous.isPresent()) {
            Set<String> hashes = new TreeSet<>(replaced(cluster));
            hashes.add(hash(previous.get()));
            file(cluster, REPLACED).write(String.join("\n", hashes).getBytes(StandardCharsets.US_ASCII));
        }
        file(cluster, SUFFIX).write(secret.getBytes(StandardCharsets.US_ASCII));
        if (load(cluster, PROPOSED).equals(Optional.of(secret))) { // another one may be about to be committed
            file(cluster, PROPOSED).delete();
        }
    }

    private synchronized List<String> replaced(String cluster) throws IOException {
        return file(cluster, REPLACED)
                .readOrSetAside(bytes ->
                        new String(bytes, StandardCharsets.US_ASCII).lines().toList())
                .orElse(List.of());
    }

    /** Returns the secret that the log names, if this host has it. */
    private synchronized Optional<String> stored(Cluster cluster) throws IOException {
        return Stream.of(load(cluster.id(), SUFFIX), load(cluster.id(), PROPOSED))
                .flatMap(Optional::stream)
                .filter(secret -> matches(secret, cluster))
                .findFirst();
    }

    private static boolean matches(String secret, Cluster cluster) {
        return hash(secret).equals(cluster.secretHash());
    }

    /** Discards a restored secret if the restore has asked for that, and the driver can work with a new one. */
    void discardIfRequested(String cluster, RoleDriver driver) throws IOException {
        StateFile marker = new StateFile(folder.resolve(ClusterBackupPart.DISCARD_SECRET));
        if (Files.exists(marker.path())) {
            boolean restored =
                    Files.readAllLines(marker.path()).stream().anyMatch(name -> name.startsWith(cluster + "."));
            if (restored && driver.planKeyRotation().isPresent()) {
                forget(cluster);
            }
            marker.delete();
        }
    }

    /** Requests the secret from a host. Returns empty if the request fails or the response does not match the hash. */
    Optional<String> fetch(HostId host, Cluster cluster) {
        Rpc rpc = new Rpc(peers, PROTOCOL, TIMEOUT, MAX_RESPONSE);
        try {
            String secret = rpc.call(host, Operation.SECRET, cluster.id(), String.class);
            return Optional.of(secret).filter(received -> matches(received, cluster));
        } catch (IOException e) {
            return Optional.empty(); // the caller tries the next node
        }
    }

    /** Serves another node's request for the secret. */
    public void serve(Channel channel) throws IOException {
        ClusterSlices.Snapshot snapshot = slices.snapshot();
        Cluster cluster = snapshot.cluster()
                .filter(now -> !snapshot.isStolen(channel.peer()))
                .filter(now -> now.node(channel.peer()).isPresent())
                .orElseThrow(() -> new IOException(channel.peer() + " is not a cluster node"));
        Rpc.serve(channel, (client, request) -> switch (request.operation(Operation.class)) {
            case SECRET -> storedSecret(cluster, request.argument(String.class));
        });
    }

    private String storedSecret(Cluster cluster, String requestedId) throws IOException {
        Optional<String> secret = requestedId.equals(cluster.id()) ? stored(cluster) : Optional.empty();
        return secret.orElseThrow(() -> new IOException("the host does not have the secret of that cluster"));
    }

    private synchronized Optional<String> load(String cluster, String suffix) throws IOException {
        return file(cluster, suffix).readOrDelete(ClusterSecrets::secret);
    }

    private static String secret(byte[] stored) throws IOException {
        String secret = new String(stored, StandardCharsets.US_ASCII);
        if (HexFormat.of().parseHex(secret).length != BYTES) {
            throw new IOException("invalid cluster secret length: " + secret.length());
        }
        return secret;
    }

    /** Deletes the secret of a cluster that this host has left. */
    public synchronized void forget(String cluster) throws IOException {
        for (String suffix : List.of(SUFFIX, PROPOSED, REPLACED)) {
            file(cluster, suffix).delete();
        }
    }

    /** Deletes the secrets of all other clusters. */
    void keepOnly(String cluster) throws IOException {
        String glob = "*{" + String.join(",", SUFFIX, PROPOSED, REPLACED) + "}";
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, glob)) {
            for (Path each : all) {
                if (!each.getFileName().toString().startsWith(cluster + ".")) {
                    new StateFile(each).delete();
                }
            }
        }
    }

    private StateFile file(String cluster, String suffix) {
        if (!cluster.matches("[a-z0-9]{1,32}")) {
            throw new IllegalArgumentException("invalid cluster id: " + cluster);
        }
        return new StateFile(folder.resolve(cluster + suffix));
    }

    private static String hash(String secret) {
        return Sha256.hex(secret.getBytes(StandardCharsets.US_ASCII));
    }
}
