package org.bowline.applications.plan;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Request;
import org.bowline.base.trust.TrustRule;
import org.bowline.base.trust.Verification;

/** Applies the {@link TrustRule} to one plan. Blocks on disk I/O. */
record TrustCheck(TrustRule rule, ImageCheck images, PlanBuilder plan, Application application) {
    /** Must precede rendering, because a chart can read the whole cluster. */
    void requireAllowed(ChartPackage source) throws RefusedException {
        RefusedException.throwIf(rule.refusal(source.title(), source.verify(rule)));
    }

    /** Checks an installation or an upgrade, and returns the keys that signed the package. */
    List<String> checkDeployment(ChartPackage source, Rendered rendered) throws IOException {
        boolean sameCode = application.installedPackage().equals(Optional.of(source.id()))
                && plan.from().rendered().images().containsAll(rendered.images());
        return check(source, rendered, sameCode);
    }

    /**
     * Checks a rollback, and returns the keys that signed the package.
     *
     * @param source empty if the package was removed, or if Bowline did not install the revision
     */
    List<String> checkRollback(Optional<ChartPackage> source, Revision to) throws IOException {
        if (source.isPresent()) {
            return check(source.get(), to.rendered(), true);
        }
        List<String> recorded =
                application.installerOf(to.number()).map(Request::signers).orElse(List.of());
        Verification signature = recorded.isEmpty()
                ? Verification.UNSIGNED
                : new Verification(
                        Verification.Status.UNTRUSTED,
                        recorded,
                        "The signature cannot be verified without the package",
                        "Upload the package again");
        return assess(new TrustRule.Code(
                "Revision " + to.number(),
                signature,
                Optional.empty(),
                List.of(),
                List.of(application.signers()),
                true));
    }

    private List<String> check(ChartPackage source, Rendered rendered, boolean ranBefore) throws IOException {
        return assess(new TrustRule.Code(
                source.title(),
                source.verify(rule),
                Optional.of(source.item().addedBy()),
                images.unsigned(source, rendered.images()),
                List.of(application.signers()),
                ranBefore));
    }

    private List<String> assess(TrustRule.Code code) {
        plan.include(rule.assess(code));
        return code.signature().keys();
    }
}
