package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.base.json.Json;
import org.bowline.base.release.Pem;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.model.KeyState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;

/**
 * Writes this node's certificates and kubeconfig files. A worker stores nothing on disk: after each boot it creates a
 * key, and has a control-plane node sign it. Not thread-safe.
 */
public final class NodeCredentials implements KeyRotation.Credentials {
    private static final String MARKER = "issued-for";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final String PUBLIC_KEY = "PUBLIC KEY";

    private final KeyRingFile keys;
    private final ControlPlaneClient controlPlane;

    /** A worker's request for its certificates. */
    public record SigningRequest(String name, String address, byte[] publicKey) {
        public SigningRequest {
            Objects.requireNonNull(SubjectPublicKeyInfo.getInstance(publicKey), "publicKey");
        }
    }

    /** The contents of the marker, which exists only while the files are complete. */
    private record Issued(String subject, KeyState.Ids ids) {}

    public NodeCredentials(KeyRingFile keys, ControlPlaneClient controlPlane) {
        this.keys = keys;
        this.controlPlane = controlPlane;
    }

    /** Returns a kubeconfig file with embedded credentials, which are given in PEM format. */
    public static String kubeconfig(
            String cluster, String user, String server, String ca, String certificate, String key) {
        UnaryOperator<String> encode =
                pem -> Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        return Templates.render(
                "kubeconfig.yaml",
                Map.of(
                        "cluster",
                        cluster,
                        "user",
                        user,
                        "server",
                        server,
                        "ca",
                        encode.apply(ca),
                        "certificate",
                        encode.apply(certificate),
                        "key",
                        encode.apply(key)));
    }

    @Override
    public KeyRing fetch(Peer source) throws IOException {
        return controlPlane.callAny(List.of(source), Operation.KEYS, "", KeyRing.class);
    }

    @Override
    public KeyState.Ids applied() throws IOException {
        return issued().map(Issued::ids).orElse(KeyState.Ids.NONE);
    }

    private static Optional<Issued> issued() throws IOException {
        Path marker = NodePaths.CONFIG.resolve(MARKER);
        return Files.exists(marker) ? Json.parse(Files.readString(marker), Issued.class) : Optional.empty();
    }

    @Override
    public void update(NodeSpec spec) throws IOException {

        Optional<Issued> issued = issued();
        if (issued.isEmpty()) {
            issue(spec, spec.otherControlPlane(), NodeKey::create);
        } else if (!issued.get().subject().equals(subject(spec))) {
            // The keys stay, because running daemons reload their certificates and their key at different times.
            issue(spec, spec.otherControlPlane(), NodeKey::read);
        }
    }

    @Override
    public void replace(NodeSpec spec, Peer coordinator) throws IOException {
        issue(spec, List.of(coordinator), NodeKey::create);
    }

    /** A host that is removed and added again can get another name, and keeps these files after a takeover. */
    private static String subject(NodeSpec spec) {
        return spec.self().name() + " " + spec.self().address() + (spec.isControlPlane() ? " " + spec.publicApi() : "");
    }

    /** A key pair in the files {@code NAME.key} and {@code NAME.pub}. */
    private record NodeKey(String name, byte[] privateKey, byte[] publicKey) {
        static NodeKey create(String name) {
            KeyPair pair = CertificateAuthority.newKeyPair();
            return new NodeKey(
                    name, pair.getPrivate().getEncoded(), pair.getPublic().getEncoded());
        }

        static NodeKey read(String name) throws IOException {
            return new NodeKey(
                    name,
                    Pem.read(NodePaths.CONFIG.resolve(name + ".key"), PRIVATE_KEY),
                    Pem.read(NodePaths.CONFIG.resolve(name + ".pub"), PUBLIC_KEY));
        }

        void write() throws IOException {
            NodePaths.writeConfig(name + ".key", Pem.text(PRIVATE_KEY, privateKey));
            NodePaths.writeConfig(name + ".pub", Pem.text(PUBLIC_KEY, publicKey));
        }
    }

    /** Changes no file unless a signer has responded. */
    private void issue(NodeSpec spec, List<Peer> signers, KeySource source) throws IOException {
        NodeKey key = source.get("node");
        SigningRequest request =
                new SigningRequest(spec.self().name(), spec.self().address(), key.publicKey());
        KeyRing.NodeCertificates certificates = spec.isControlPlane()
                ? obtainKeys(spec).issue(spec.self(), key.publicKey())
                : controlPlane.callAny(signers, Operation.SIGN, request, KeyRing.NodeCertificates.class);
        Files.deleteIfExists(NodePaths.CONFIG.resolve(MARKER));
        key.write();
        if (spec.isControlPlane()) {
            KeyRing ring = keys.require();
            writeEtcd(spec, ring, key.publicKey(), source.get("etcd-member"));
            writeApiServer(spec, ring, key.publicKey());
            writeLocalClients(spec, ring, key.publicKey());
        }
        NodePaths.writeConfig("ca.crt", certificates.ca());
        NodePaths.writeConfig("kubelet-server.crt", certificates.kubeletServer());
        writeClient(spec, "kubelet", spec.kubeletApi(), certificates.ca(), certificates.kubelet());
        writeClient(spec, "kube-proxy", spec.kubeletApi(), certificates.ca(), certificates.proxy());
        NodePaths.writeConfig(MARKER, Json.MAPPER.writeValueAsString(new Issued(subject(spec), certificates.ids())));
    }

    private interface KeySource {
        NodeKey get(String name) throws IOException;
    }

    private KeyRing obtainKeys(NodeSpec spec) throws IOException {
        if (keys.read().isEmpty()) {
            keys.offer(
                    spec.bootstraps()
                            ? KeyRing.create(spec.secretHash())
                            : controlPlane.call(spec, Operation.KEYS, "", KeyRing.class));
        }
        return keys.require();
    }

    /** etcd must not have the node's key, which is also that of an administrator. */
    private static void writeEtcd(NodeSpec spec, KeyRing ring, byte[] publicKey, NodeKey member) throws IOException {
        CertificateAuthority ca = ring.current().etcdCa();
        String name = spec.self().name();
        List<String> addresses = List.of("127.0.0.1", spec.config().gateway(spec.self()));
        member.write();
        NodePaths.writeConfig("etcd-member.crt", ca.issue(member.publicKey(), name, List.of(), addresses));
        NodePaths.writeConfig("etcd.crt", ca.issue(publicKey, name, List.of(), List.of()));
        NodePaths.writeConfig("etcd-ca.crt", ring.bundle(ClusterKeys::etcdCa));
    }

    private static void writeApiServer(NodeSpec spec, KeyRing ring, byte[] publicKey) throws IOException {
        ClusterKeys current = ring.current();
        List<String> names = new ArrayList<>(
                List.of("127.0.0.1", spec.self().address(), spec.config().apiAddress()));
        spec.config().virtualIp().ifPresent(names::add);
        names.addAll(List.of(
                "kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local"));
        String server = current.ca().issue(publicKey, "kube-apiserver", List.of(), names);
        String proxy = current.frontProxyCa().issue(publicKey, "front-proxy-client", List.of(), List.of());
        String tokenKeys = ring.accepted().stream()
                .map(set -> Pem.text(PUBLIC_KEY, set.serviceAccountPublicKey()))
                .collect(Collectors.joining());
        String encryptionKeys = ring.encryptionKeys().stream()
                .map(key -> "{name: key-%s, secret: \"%s\"}"
                        .formatted(ClusterKeys.idOf(key), Base64.getEncoder().encodeToString(key)))
                .collect(Collectors.joining(", "));
        NodePaths.writeConfig("kube-apiserver.crt", server + String.join("", ring.crossCertificates()));
        NodePaths.writeConfig("signing-ca.crt", current.ca().pem());
        NodePaths.writeConfig("ca.key", Pem.text(PRIVATE_KEY, current.ca().key()));
        NodePaths.writeConfig("kubelet-ca.crt", ring.bundle(ClusterKeys::kubeletCa));
        NodePaths.writeConfig("front-proxy-ca.crt", ring.bundle(ClusterKeys::frontProxyCa));
        NodePaths.writeConfig("front-proxy.crt", proxy);
        NodePaths.writeConfig("service-account.key", Pem.text(PRIVATE_KEY, current.serviceAccountKey()));
        NodePaths.writeConfig("service-account.pub", tokenKeys);
        NodePaths.writeConfig("encryption.yaml", Templates.render("encryption.yaml", Map.of("keys", encryptionKeys)));
    }

    private static void writeLocalClients(NodeSpec spec, KeyRing ring, byte[] publicKey) throws IOException {
        CertificateAuthority ca = ring.current().ca();
        String trusted = ring.bundle(ClusterKeys::ca);
        for (String daemon : List.of("kube-controller-manager", "kube-scheduler")) {
            writeClient(
                    spec,
                    daemon,
                    NodeSpec.LOCAL_API,
                    trusted,
                    ca.issue(publicKey, "system:" + daemon, List.of(), List.of()));
        }
        String admin = ca.issue(publicKey, "bowline:agent", List.of("system:masters"), List.of());
        writeClient(spec, "admin", NodeSpec.LOCAL_API, trusted, admin);
        writeClient(
                spec,
                "removed-nodes",
                "https://127.0.0.1:1/access-was-revoked",
                trusted,
                ca.issue(publicKey, "nobody", List.of(), List.of()));
    }

    private static void writeClient(NodeSpec spec, String name, String server, String ca, String certificate)
            throws IOException {
        String key = Files.readString(NodePaths.CONFIG.resolve("node.key"));
        NodePaths.writeConfig(name + ".crt", certificate);
        NodePaths.writeConfig(name + ".conf", kubeconfig(spec.assignment().name(), name, server, ca, certificate, key));
    }
}
