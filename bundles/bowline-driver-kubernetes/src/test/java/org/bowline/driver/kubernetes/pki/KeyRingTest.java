package org.bowline.driver.kubernetes.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.VIRTUAL_IP;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.testkit.CertificateChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyRingTest {
    private final KeyPair pair = CertificateAuthority.newKeyPair();

    private static X509Certificate parse(String pem) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    private KeyRing.NodeCertificates issue(Peer node) throws IOException {
        return KeyRing.create("a").issue(node, pair.getPublic().getEncoded());
    }

    @Test
    void aNodeGetsCertificatesForItsOwnIdentityOnly() throws Exception {
        KeyRing.NodeCertificates issued = issue(WORKER);
        X509Certificate kubelet = parse(issued.kubelet());
        X509Certificate proxy = parse(issued.proxy());
        String host = "O=bowline:host:" + WORKER.host();

        kubelet.verify(parse(issued.ca()).getPublicKey());
        assertThat(kubelet.getPublicKey()).isEqualTo(pair.getPublic());
        assertThat(kubelet.getBasicConstraints()).as("not a CA").isEqualTo(-1);
        assertThat(kubelet.getSubjectX500Principal().getName().split(","))
                .containsExactlyInAnyOrder("CN=system:node:c", "O=system:nodes", host);
        assertThat(kubelet.getSubjectAlternativeNames()).isNull();
        assertThat(proxy.getSubjectX500Principal().getName().split(","))
                .containsExactlyInAnyOrder("CN=system:kube-proxy", host);
        assertThat(proxy.getExtendedKeyUsage()).as("client authentication only").containsExactly("1.3.6.1.5.5.7.3.2");
    }

    private String serverChain(KeyRing ring) throws IOException {
        String leaf = ring.current().ca().issue(pair.getPublic().getEncoded(), "api", List.of(), List.of("api"));
        return leaf + String.join("", ring.crossCertificates());
    }

    private boolean accepts(KeyRing client, KeyRing server) throws Exception {
        return CertificateChains.isTrusted(serverChain(server), client.bundle(ClusterKeys::ca));
    }

    @Test
    void consecutiveStagesAcceptAndDecryptEachOther() throws Exception {
        KeyRing ring = KeyRing.create("a");
        while (!ring.state().isFinalFor("b")) {
            KeyRing next = ring.advance("b");

            assertThat(accepts(ring, next)).isTrue();
            assertThat(accepts(next, ring)).isTrue();
            assertThat(ring.state().ids().worksWith(next.state().ids())).isTrue();
            assertThat(ring.encryptionKeys()).contains(next.encryptionKeys().get(0));
            ring = next;
        }
    }

    @Test
    void replacedKeysOnlyDecrypt() throws Exception {
        KeyRing old = KeyRing.create("a");

        KeyRing rotated = old.finalFor("b");

        assertThat(accepts(rotated, old)).isFalse();
        assertThat(rotated.derive("x"))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .endsWith(old.derive("x").get(0));
    }

    @Test
    void aPodThatWasStartedEightRotationsAgoStillAcceptsTheApiServer() throws Exception {
        KeyRing first = KeyRing.create("a");
        KeyRing ring = first;
        for (int i = 0; i < 8; i++) {
            ring = ring.finalFor("secret " + i);
        }

        assertThat(accepts(first, ring)).isTrue();
    }

    @Test
    void theFileNeverReturnsToAnOlderRingAndKeepsTheKeysOfADivergedOne(@TempDir Path directory) throws IOException {
        KeyRingFile file = new KeyRingFile(new NodePaths(directory));
        KeyRing first = KeyRing.create("a");
        KeyRing own = first.finalFor("b");
        KeyRing diverged = first.finalFor("c").finalFor("d");

        file.offer(own);
        file.offer(first);
        assertThat(file.require().state()).isEqualTo(own.state());

        file.offer(diverged);
        assertThat(file.require().current().id()).isEqualTo(diverged.current().id());
        assertThat(file.require().version()).isGreaterThan(diverged.version());
        assertThat(file.require().encryptionKeys()).containsAll(own.encryptionKeys());
    }

    @Test
    void certificatesDoNotDependOnTheClock() throws Exception {
        KeyRing.NodeCertificates issued = issue(FIRST);

        for (String pem : List.of(issued.ca(), issued.kubelet(), issued.proxy())) {
            assertThat(parse(pem).getNotBefore().toInstant()).isEqualTo(Instant.parse("2000-01-01T00:00:00Z"));
            assertThat(parse(pem).getNotAfter().toInstant()).isEqualTo(Instant.parse("9999-12-31T23:59:59Z"));
        }
    }

    @Test
    void aWorkerThatClaimsTheVirtualIpCannotPoseAsTheApi() throws Exception {
        KeyRing.NodeCertificates issued =
                issue(new Peer(WORKER.host(), WORKER.name(), VIRTUAL_IP, WORKER.role(), WORKER.number()));
        X509Certificate server = parse(issued.kubeletServer());

        assertThat(server.getSubjectAlternativeNames()).singleElement().isEqualTo(List.of(7, VIRTUAL_IP));
        assertThatThrownBy(() -> server.verify(parse(issued.ca()).getPublicKey()))
                .isInstanceOf(SignatureException.class);
    }

    @Test
    void aRingThatMissedAllOrTheEndOfARotationHasNotSwitchedToTheNewSecret() throws IOException {
        KeyRing missed = KeyRing.create("0a");
        KeyRing trusting = missed.advance("0b");

        assertThat(missed.state().hasSwitchedTo("0aff")).isTrue();
        assertThat(missed.state().hasSwitchedTo("0bff")).isFalse();
        assertThat(trusting.state().hasSwitchedTo("0bff")).isFalse();
        assertThat(trusting.advance("0b").state().hasSwitchedTo("0bff")).isTrue();
    }
}
