package org.bowline.base.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.plan.Plan;
import org.bowline.base.release.PublisherKey;
import org.bowline.base.trust.Verification.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustRuleTest {
    private static final String UNKNOWN_KEY = "0".repeat(64);

    private final PublisherKey acme = new PublisherKey(
            KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic());

    TrustRuleTest() throws GeneralSecurityException {}

    private TrustRule rule(CodeKind kind, boolean requireSignature) {
        var installed = List.of(new Publishers.Publisher("acme", acme, kind));
        return new TrustRule(new Publishers(kind, installed, List.of(), List.of()), requireSignature);
    }

    private Verification signature(Status status) {
        List<String> keys = switch (status) {
            case TRUSTED -> List.of(acme.id());
            case UNTRUSTED -> List.of(UNKNOWN_KEY);
            case UNSIGNED, INVALID -> List.of();
        };
        return new Verification(status, keys, status.name(), "");
    }

    /** Returns the code of the refusal, or else the consents. */
    private static String outcome(Plan plan) {
        return plan.refused()
                .map(reason -> reason.refusal().code())
                .orElse(plan.consents().stream().map(Plan.Consent::name).collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource({
        "APPLICATION, TRUSTED, true, false, ''",
        "APPLICATION, UNSIGNED, false, false, unsigned",
        "APPLICATION, UNSIGNED, false, true, ''",
        "APPLICATION, UNSIGNED, true, true, signature-required",
        "PROVIDER, UNTRUSTED, false, true, unsigned",
        "PROVIDER, UNTRUSTED, true, false, signature-required",
        "KUBERNETES, INVALID, false, true, signature-invalid",
        "RELEASE, TRUSTED, false, false, ''",
        "RELEASE, UNSIGNED, false, true, release-unsigned",
        "RELEASE, UNTRUSTED, false, true, publisher-unknown"
    })
    void theSignatureDecidesWhetherCodeMayRun(
            CodeKind kind, Status status, boolean required, boolean vouchedFor, String expected) {
        var code = new TrustRule.Code("shop", signature(status), Optional.empty(), List.of(), List.of(), vouchedFor);

        Plan plan = rule(kind, required).assess(code);

        assertThat(outcome(plan)).isEqualTo(expected);
        boolean explainedOnlyWithItsFix = status == Status.UNTRUSTED && kind != CodeKind.RELEASE;
        assertThat(plan.changes())
                .extracting(Plan.Change::what)
                .containsExactly(explainedOnlyWithItsFix ? "Not trusted" : status.name(), "unknown");
    }

    @ParameterizedTest
    @CsvSource({"false, unsigned", "true, signature-required"})
    void anImageOutsideTheSignatureIsUnsignedCode(boolean required, String expected) {
        var code = new TrustRule.Code(
                "shop", signature(Status.TRUSTED), Optional.empty(), List.of("db:1"), List.of(), false);

        assertThat(outcome(rule(CodeKind.APPLICATION, required).assess(code))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "TRUSTED, TRUSTED, false, ''",
        "UNSIGNED, TRUSTED, false, ''",
        "UNTRUSTED, TRUSTED, false, signer-change",
        "TRUSTED, UNSIGNED, true, signer-change",
        "UNTRUSTED, UNTRUSTED, false, unsigned signer-change",
        "UNTRUSTED, UNTRUSTED, true, unsigned"
    })
    void anotherOrAnUnverifiedSignerNeedsConsent(Status from, Status to, boolean vouchedFor, String expected) {
        var code = new TrustRule.Code(
                "shop",
                signature(to),
                Optional.empty(),
                List.of(),
                List.of(signature(from).keys()),
                vouchedFor);

        assertThat(outcome(rule(CodeKind.APPLICATION, false).assess(code))).isEqualTo(expected);
    }

    @Test
    void theConsentToUnsignedCodeNamesTheImagesFromOtherUploads() {
        var code = new TrustRule.Code(
                "shop", signature(Status.UNSIGNED), Optional.empty(), List.of("db:1"), List.of(), false);

        assertThat(rule(CodeKind.APPLICATION, false).assess(code).consents())
                .anyMatch(consent -> consent.what().contains("db:1"));
    }
}
