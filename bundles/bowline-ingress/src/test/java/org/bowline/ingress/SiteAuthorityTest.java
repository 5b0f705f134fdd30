package org.bowline.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bowline.api.RefusedException;
import org.bowline.base.release.Pem;
import org.bowline.testkit.CertificateChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteAuthorityTest {
    private static final Instant NOW = Instant.now();

    private final SiteAuthority authority = new SiteAuthority("plant.internal", List.of(new byte[32]));

    SiteAuthorityTest() throws IOException {}

    private static X509Certificate parse(String pem) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    /** The authority is part of the path, because Java ignores the constraints of a trust anchor. */
    private void validate(String host) throws Exception {
        X509Certificate root = parse(authority.pem());
        PKIXParameters parameters =
                new PKIXParameters(Set.of(new TrustAnchor(root.getSubjectX500Principal(), root.getPublicKey(), null)));
        parameters.setRevocationEnabled(false);
        List<X509Certificate> path = List.of(parse(authority.issue(host, NOW).chain()), root);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
    }

    @Test
    void itsCertificatesAreValidOnlyInItsDomain() throws Exception {
        validate("shop.plant.internal");

        assertThatThrownBy(() -> validate("bank.example.com")).hasMessageContaining("name constraints");
    }

    @Test
    void aClientThatTrustsOneOfThreePredecessorsAcceptsItsCertificates() throws Exception {
        List<byte[]> secrets =
                IntStream.range(0, 5).mapToObj(i -> new byte[] {(byte) i}).toList();
        String chain = new SiteAuthority("plant.internal", secrets)
                .issue("shop.plant.internal", NOW)
                .chain();

        for (byte[] secret : secrets.subList(0, 4)) {
            assertThat(CertificateChains.isTrusted(chain, new SiteAuthority("plant.internal", List.of(secret)).pem()))
                    .isTrue();
        }
        assertThat(CertificateChains.isTrusted(chain, new SiteAuthority("plant.internal", secrets.subList(4, 5)).pem()))
                .isFalse();
    }

    @Test
    void theSameSecretGivesTheSameCertificate() throws IOException {
        assertThat(new SiteAuthority("plant.internal", List.of(new byte[32])).pem())
                .isEqualTo(authority.pem());
    }

    @Test
    void aClockThatWasResetDoesNotReplaceACertificate() throws IOException {
        Certificate issued = authority.issue("shop.plant.internal", NOW).certificate();

        assertThat(authority.isCurrent(issued, Instant.parse("2019-02-14T00:00:00Z")))
                .isTrue();
    }

    @Test
    void aCertificateIsRenewedLongBeforeItExpiresAndAfterTheClockWasSetBack() throws IOException {
        Certificate issued = authority.issue("shop.plant.internal", NOW).certificate();

        assertThat(authority.isCurrent(issued, NOW.plus(Duration.ofDays(200)))).isTrue();
        assertThat(authority.isCurrent(issued, NOW.plus(Duration.ofDays(280)))).isFalse();
        assertThat(authority.isCurrent(issued, NOW.minus(Duration.ofDays(8)))).isFalse();
        assertThat(new SiteAuthority("other.internal", List.of(new byte[32])).isCurrent(issued, NOW))
                .isFalse();
    }

    @Test
    void anOwnCertificateIsAcceptedOnlyWithItsKey() throws IOException {
        Certificate.WithKey own = authority.issue("*.plant.internal", NOW);
        String otherKey = authority.issue("*.plant.internal", NOW).key();

        Certificate parsed = OwnCertificates.parse(own.key() + own.chain() + authority.pem(), NOW)
                .certificate();
        assertThat(parsed.wasInstalled()).isTrue();
        assertThat(List.of("shop.plant.internal", "plant.internal", "a.shop.plant.internal"))
                .filteredOn(parsed::covers)
                .containsExactly("shop.plant.internal");

        assertRefused(own.chain() + otherKey, NOW, "does not belong");
        assertRefused(authority.pem() + own.chain() + own.key(), NOW, "does not belong");
        assertRefused(own.chain(), NOW, "private key");
        assertRefused(own.key(), NOW, "no certificate");
        assertRefused(own.chain().replace('M', '!') + own.key(), NOW, "PEM");
        assertRefused(own.chain() + own.key(), NOW.plus(Duration.ofDays(400)), "expired");
        assertRefused(own.chain() + own.key(), parsed.notBefore().minus(Duration.ofHours(1)), "not valid before");
    }

    @ParameterizedTest
    @CsvSource({"RSA, 1024, RSA", "EC, 521, ECDSA"})
    void aKeyThatBrowsersRejectIsRefused(String algorithm, int bits, String signature) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        X500Name name = new X500Name("CN=shop");
        byte[] certificate = new JcaX509v3CertificateBuilder(
                        name, BigInteger.ONE, Date.from(NOW), Date.from(NOW.plusSeconds(60)), name, pair.getPublic())
                .build(new JcaContentSignerBuilder("SHA256with" + signature).build(pair.getPrivate()))
                .getEncoded();

        assertRefused(
                Pem.text("CERTIFICATE", certificate)
                        + Pem.text("PRIVATE KEY", pair.getPrivate().getEncoded()),
                NOW,
                "2048 bits");
    }

    private static void assertRefused(String pem, Instant now, String cause) {
        assertThatThrownBy(() -> OwnCertificates.parse(pem, now))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(cause);
    }
}
