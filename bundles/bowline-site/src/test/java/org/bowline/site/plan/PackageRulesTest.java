package org.bowline.site.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.plan.Plan;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.file.Variable;
import org.bowline.spi.rest.Role;
import org.junit.jupiter.api.Test;

class PackageRulesTest {
    private final Plan.Builder plan = Plan.titled("Apply");

    private static SitePackage unsigned(String name, long version, String definition) throws IOException {
        SiteManifest manifest = new SiteManifest(name, version, definition, List.of(), List.of());
        return new SitePackage(null, manifest.toEnvelope(), manifest, null);
    }

    private static ApplyAttempt attempt(long version) throws IOException {
        String contents = unsigned("ferry", version, "{}").manifest().contents();
        return new ApplyAttempt(
                "ferry", version, contents, List.of(), "", "", Instant.EPOCH, ApplyAttempt.Result.RUNNING, "");
    }

    /** Version 2 has completed, and version 4 has failed. */
    private static Plan check(SitePackage source) throws IOException {
        Plan.Builder plan = Plan.titled("Apply");
        PackageRules.checkVersion(plan, source, new SiteHistory.State(attempt(4), attempt(2), Map.of(), List.of()));
        return plan.build();
    }

    @Test
    void anOlderPackageAndAnotherOneWithTheSameVersionAreRefused() throws IOException {
        assertThat(check(unsigned("ferry", 1, "{}")).refused())
                .map(Reason::refusal)
                .contains(SiteRefusals.OLDER);
        assertThat(check(unsigned("ferry", 2, "{ }")).refused())
                .map(Reason::refusal)
                .contains(SiteRefusals.OLDER);
    }

    @Test
    void returningFromAFailedPackageOrChangingTheNameNeedsOnlyConsent() throws IOException {
        for (SitePackage source : List.of(unsigned("ferry", 2, "{}"), unsigned("tug", 1, "{}"))) {
            assertThat(check(source).refused()).isEmpty();
            assertThat(check(source).consents()).hasSize(1);
        }
        assertThat(check(unsigned("ferry", 4, "{ }")).consents()).isEmpty();
    }

    @Test
    void anAdminConfirmsOnceWhatADeployerHasEntered() throws IOException {
        List<Variable> variables =
                List.of(new Variable("key", "", Variable.Type.TEXT, Optional.empty(), Optional.empty()));
        SiteHistory.State site = SiteHistory.State.NONE.started(
                attempt(1), new Answers(variables, Map.of(), Map.of("key", "planted")), Role.DEPLOYER);
        Answers remembered = new Answers(variables, site.variables(), Map.of());

        PackageRules.checkVariables(plan, remembered, site, Role.ADMIN);

        assertThat(plan.build().consents())
                .map(Plan.Consent::what)
                .singleElement()
                .asString()
                .contains("planted");
        assertThat(site.started(attempt(2), remembered, Role.ADMIN).unconfirmed())
                .isEmpty();
    }

    @Test
    void aDeployersValueThatThePlanDidNotShowRemainsUnconfirmed() throws IOException {
        List<Variable> text = List.of(new Variable("key", "", Variable.Type.TEXT, Optional.empty(), Optional.empty()));
        List<Variable> number =
                List.of(new Variable("key", "", Variable.Type.NUMBER, Optional.of("1"), Optional.empty()));
        SiteHistory.State site = SiteHistory.State.NONE.started(
                attempt(1), new Answers(text, Map.of(), Map.of("key", "planted")), Role.DEPLOYER);

        SiteHistory.State next = site.started(attempt(2), new Answers(number, site.variables(), Map.of()), Role.ADMIN);

        assertThat(next.unconfirmed()).containsExactly("key");
    }
}
