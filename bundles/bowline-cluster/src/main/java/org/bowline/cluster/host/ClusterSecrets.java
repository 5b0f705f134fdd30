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
import org.bowline.api.transport.DeadlineInput;
import org.bowline.api.transport.Frames;
import org.bowline.base.file.StateFile;
import org.bowline.base.hash.Sha256;
import org.bowline.cluster.state.ClusterSlices;

/**
 * The secret of a cluster: made where it is created, handed by its nodes to its nodes alone, over {@code cluster/1}.
 * The log knows its hash only. The asker sends the cluster's id, the answer is the secret or nothing, both as
 * {@link Frames}. Who is no node is not listened to.
 *
 * @param folder of this module, which is there
 */
public record ClusterSecrets(Path folder, ClusterSlices slices, Peers peers) {
    /** The protocol's name. */
    public static final String PROTOCOL = "cluster/1";

    private static final String KIND = ".secret";
    private static final int BYTES = 32;
    private static final int LONGEST = 2 * BYTES; // letters of a secret; an id has fewer
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Makes the secret of a new cluster, which is on the disk then; answers its hash. */
    public String create(String cluster) throws IOException {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        keep(cluster, secret);
        return hash(secret);
    }

    /**
     * The secret of that cluster, from this disk or from another node.
     *
     * @throws IOException if nobody who has it answers
     */
    String get(Cluster cluster) throws IOException {
        Optional<String> kept = kept(cluster.id());
        if (kept.isPresent()) {
            return kept.get();
        }
        HostId self = slices.snapshot().view().self();
        List<HostId> others = cluster.nodes().stream()
                .map(Cluster.Node::host)
                .filter(host -> !host.equals(self))
                .toList();
        for (HostId host : others) {
            Optional<String> told = ask(host, cluster);
            if (told.isPresent()) {
                keep(cluster.id(), told.get());
                return told.get();
            }
        }
        throw new IOException("no other node gives the cluster's secret yet");
    }

    /** What that host answers, if it is the secret. */
    Optional<String> ask(HostId host, Cluster cluster) {
        try (Channel channel = peers.open(host, PROTOCOL)) {
            Frames.send(channel, cluster.id().getBytes(StandardCharsets.US_ASCII));
            String secret = read(channel);
            return Optional.of(secret).filter(told -> hash(told).equals(cluster.secretHash()));
        } catch (IOException e) {
            return Optional.empty(); // away, or without it: the next one is asked
        }
    }

    /** Answers a node that asks. */
    public void serve(Channel channel) throws IOException {
        Cluster cluster = slices.snapshot()
                .cluster()
                .filter(now -> now.node(channel.peer()).isPresent())
                .orElseThrow(() -> new IOException(channel.peer() + " is no node"));
        Optional<String> secret = read(channel).equals(cluster.id()) ? kept(cluster.id()) : Optional.empty();
        if (secret.isEmpty()) {
            return;
        }
        Frames.send(channel, secret.get().getBytes(StandardCharsets.US_ASCII));
        new DeadlineInput(channel, PATIENCE).read(); // until the asker has read it
    }

    private static String read(Channel channel) throws IOException {
        return new String(Frames.receive(channel, LONGEST, PATIENCE), StandardCharsets.US_ASCII);
    }

    private Optional<String> kept(String cluster) throws IOException {
        return file(cluster).readOrDrop(ClusterSecrets::secret);
    }

    private static String secret(byte[] stored) throws IOException {
        String secret = new String(stored, StandardCharsets.US_ASCII);
        if (HexFormat.of().parseHex(secret).length != BYTES) {
            throw new IOException("a secret of " + secret.length() + " characters");
        }
        return secret;
    }

    private void keep(String cluster, String secret) throws IOException {
        file(cluster).write(secret.getBytes(StandardCharsets.US_ASCII));
    }

    /** This host has no part in that cluster any more. */
    public void forget(String cluster) throws IOException {
        file(cluster).delete();
    }

    /** What is left of other clusters goes. */
    void keepOnly(String cluster) throws IOException {
        Path kept = folder.resolve(cluster + KIND);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "*" + KIND)) {
            for (Path each : all) {
                if (!each.equals(kept)) {
                    new StateFile(each).delete();
                }
            }
        }
    }

    private StateFile file(String cluster) {
        if (!cluster.matches("[a-z0-9]{1,32}")) {
            throw new IllegalArgumentException("cluster id " + cluster);
        }
        return new StateFile(folder.resolve(cluster + KIND));
    }

    private static String hash(String secret) {
        return Sha256.hex(secret.getBytes(StandardCharsets.US_ASCII));
    }
}
