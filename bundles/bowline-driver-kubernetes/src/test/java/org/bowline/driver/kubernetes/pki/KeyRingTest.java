package org.bowline.driver.kubernetes.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.VIRTUAL_IP;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.junit.jupiter.api.Test;

class ClusterKeysTest {
    private final KeyPair pair = CertificateAuthority.newKeyPair();

    private static X509Certificate parse(String pem) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    private ClusterKeys.NodeCertificates issue(Peer node) throws IOException {
        return ClusterKeys.create().issue(node, pair.getPublic().getEncoded());
    }

    @Test
    void aNodeGetsCertificatesForItsOwnIdentityOnly() throws Exception {
        ClusterKeys.NodeCertificates issued = issue(WORKER);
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

    @Test
    void certificatesDoNotDependOnTheClock() throws Exception {
        ClusterKeys.NodeCertificates issued = issue(FIRST);

        for (String pem : List.of(issued.ca(), issued.kubelet(), issued.proxy())) {
            assertThat(parse(pem).getNotBefore().toInstant()).isEqualTo(Instant.parse("2000-01-01T00:00:00Z"));
            assertThat(parse(pem).getNotAfter().toInstant()).isEqualTo(Instant.parse("9999-12-31T23:59:59Z"));
        }
    }

    @Test
    void aWorkerThatClaimsTheVirtualIpCannotPoseAsTheApi() throws Exception {
        ClusterKeys.NodeCertificates issued =
                issue(new Peer(WORKER.host(), WORKER.name(), VIRTUAL_IP, WORKER.role(), WORKER.number()));
        X509Certificate server = parse(issued.kubeletServer());

        assertThat(server.getSubjectAlternativeNames()).singleElement().isEqualTo(List.of(7, VIRTUAL_IP));
        assertThatThrownBy(() -> server.verify(parse(issued.ca()).getPublicKey()))
                .isInstanceOf(SignatureException.class);
    }
}
