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
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.release.Pem;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.Templates;

/**
 * Writes this node's certificates and kubeconfig files. A worker stores nothing on disk: after each boot it creates a
 * key, and has a control-plane node sign it. Only {@link #keys} is thread-safe.
 */
public final class NodeCredentials {
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final String PUBLIC_KEY = "PUBLIC KEY";

    private final StateFile keysFile;
    private final ControlPlaneClient controlPlane;

    /** A worker's request for its certificates. */
    public record SigningRequest(String name, String address, byte[] publicKey) {
        public SigningRequest {
            Objects.requireNonNull(SubjectPublicKeyInfo.getInstance(publicKey), "publicKey");
        }
    }

    public NodeCredentials(NodePaths paths, ControlPlaneClient controlPlane) {
        this.keysFile = new StateFile(paths.keys());
        this.controlPlane = controlPlane;
    }

    /** Returns the cluster's keys, or empty on a worker and on a control-plane node that has not received them yet. */
    public Optional<ClusterKeys> keys() throws IOException {
        return keysFile.read(bytes -> Json.MAPPER.readValue(bytes, ClusterKeys.class));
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

    /**
     * Issues the certificates if they are missing, or the name or an address has changed. May block on another host.
     */
    public void update(NodeSpec spec) throws IOException {
        // A host that is removed and added again can get another name, and keeps these files after a takeover.
        String subject = spec.self().name() + " " + spec.self().address()
                + (spec.isControlPlane() ? " " + spec.publicApi() : "");
        Path marker = NodePaths.CONFIG.resolve("issued-for");
        if (Files.exists(marker) && Files.readString(marker).equals(subject)) {
            return;
        }
        byte[] publicKey = publicKey("node");
        ClusterKeys.NodeCertificates certificates;
        if (spec.isControlPlane()) {
            ClusterKeys keys = obtainKeys(spec);
            certificates = keys.issue(spec.self(), publicKey);
            writeControlPlane(spec, keys, publicKey);
        } else {
            SigningRequest request =
                    new SigningRequest(spec.self().name(), spec.self().address(), publicKey);
            certificates = controlPlane.call(spec, Operation.SIGN, request, ClusterKeys.NodeCertificates.class);
        }
        NodePaths.writeConfig("ca.crt", certificates.ca());
        NodePaths.writeConfig("kubelet-server.crt", certificates.kubeletServer());
        writeClient(spec, "kubelet", spec.kubeletApi(), certificates.ca(), certificates.kubelet());
        writeClient(spec, "kube-proxy", spec.kubeletApi(), certificates.ca(), certificates.proxy());
        NodePaths.writeConfig("issued-for", subject);
    }

    /** Keeps an existing key, because running daemons reload their certificates and their key at different times. */
    private static byte[] publicKey(String name) throws IOException {
        Path file = NodePaths.CONFIG.resolve(name + ".pub");
        if (!Files.exists(file)) {
            KeyPair pair = CertificateAuthority.newKeyPair();
            NodePaths.writeConfig(
                    name + ".key", Pem.text(PRIVATE_KEY, pair.getPrivate().getEncoded()));
            NodePaths.writeConfig(
                    name + ".pub", Pem.text(PUBLIC_KEY, pair.getPublic().getEncoded()));
        }
        return Pem.read(file, PUBLIC_KEY);
    }

    private ClusterKeys obtainKeys(NodeSpec spec) throws IOException {
        Optional<ClusterKeys> stored = keys();
        if (stored.isPresent()) {
            return stored.get();
        }
        ClusterKeys keys = spec.bootstraps()
                ? ClusterKeys.create()
                : controlPlane.call(spec, Operation.KEYS, "", ClusterKeys.class);
        keysFile.write(Json.bytes(keys));
        return keys;
    }

    private static void writeControlPlane(NodeSpec spec, ClusterKeys keys, byte[] publicKey) throws IOException {
        CertificateAuthority ca = keys.ca();
        List<String> apiNames = new ArrayList<>(
                List.of("127.0.0.1", spec.self().address(), spec.config().apiAddress()));
        spec.config().virtualIp().ifPresent(apiNames::add);
        apiNames.addAll(List.of(
                "kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local"));
        List<String> etcdNames = List.of("127.0.0.1", spec.config().gateway(spec.self()));
        Map<String, String> files = Map.of(
                "ca.key",
                Pem.text(PRIVATE_KEY, ca.key()),
                "kube-apiserver.crt",
                ca.issue(publicKey, "kube-apiserver", List.of(), apiNames),
                "kubelet-ca.crt",
                keys.kubeletCa().pem(),
                "etcd-ca.crt",
                keys.etcdCa().pem(),
                "etcd.crt",
                keys.etcdCa().issue(publicKey, spec.self().name(), List.of(), List.of()),
                "front-proxy-ca.crt",
                keys.frontProxyCa().pem(),
                "front-proxy.crt",
                keys.frontProxyCa().issue(publicKey, "front-proxy-client", List.of(), List.of()),
                "service-account.key",
                Pem.text(PRIVATE_KEY, keys.serviceAccountKey()),
                "service-account.pub",
                Pem.text(PUBLIC_KEY, keys.serviceAccountPublicKey()),
                "encryption.yaml",
                Templates.render(
                        "encryption.yaml", Map.of("key", Base64.getEncoder().encodeToString(keys.encryptionKey()))));
        for (Map.Entry<String, String> file : files.entrySet()) {
            NodePaths.writeConfig(file.getKey(), file.getValue());
        }
        // etcd must not have the node's key, which is also that of an administrator.
        NodePaths.writeConfig(
                "etcd-member.crt",
                keys.etcdCa().issue(publicKey("etcd-member"), spec.self().name(), List.of(), etcdNames));
        for (String daemon : List.of("kube-controller-manager", "kube-scheduler")) {
            writeClient(
                    spec,
                    daemon,
                    NodeSpec.LOCAL_API,
                    ca.pem(),
                    ca.issue(publicKey, "system:" + daemon, List.of(), List.of()));
        }
        String admin = ca.issue(publicKey, "bowline:agent", List.of("system:masters"), List.of());
        writeClient(spec, "admin", NodeSpec.LOCAL_API, ca.pem(), admin);
        writeClient(
                spec,
                "removed-nodes",
                "https://127.0.0.1:1/access-was-revoked",
                ca.pem(),
                ca.issue(publicKey, "nobody", List.of(), List.of()));
    }

    private static void writeClient(NodeSpec spec, String name, String server, String ca, String certificate)
            throws IOException {
        String key = Files.readString(NodePaths.CONFIG.resolve("node.key"));
        NodePaths.writeConfig(name + ".crt", certificate);
        NodePaths.writeConfig(name + ".conf", kubeconfig(spec.assignment().name(), name, server, ca, certificate, key));
    }
}
