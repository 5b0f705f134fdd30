package org.bowline.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateTest {
    private final Certificate issued = certificate("wiki.site.internal", "ca", 200);
    private final Certificate installed = certificate("*.site.internal", "", 100);

    private static Certificate certificate(String host, String issuer, long expires) {
        return Certificate.of(List.of(host), issuer, Instant.EPOCH, Instant.ofEpochSecond(expires));
    }

    @Test
    void anInstalledCertificateIsPreferredEvenIfItExpiresSooner() {
        assertThat(Certificate.choose(List.of(issued, installed), "wiki.site.internal"))
                .contains(installed);
    }

    @Test
    void aWildcardStandsForExactlyOnePartOfAName() {
        assertThat(installed.covers("wiki.site.internal")).isTrue();
        assertThat(installed.covers("site.internal")).isFalse();
        assertThat(installed.covers("old.wiki.site.internal")).isFalse();
    }
}
