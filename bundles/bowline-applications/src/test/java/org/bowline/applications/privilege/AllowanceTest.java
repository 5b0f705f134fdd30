package org.bowline.applications.privilege;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.values.Redactor;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class AllowanceTest {
    private static final String POD = "{kind: Pod, spec: {initContainers: [{image: '%s'}]}}";
    private static final String INGRESS = "{kind: Ingress, spec: {rules: [{host: %s, http: {paths: [{path: /}]}}]}}";

    private static void apply(String planned, String applied) throws HelmException {
        Rendered plan = Fixtures.revision(planned).rendered();
        new Allowance(Set.of(), Set.copyOf(plan.images()), Set.copyOf(plan.routes()), NamespaceLevel.Change.KEEP, false)
                .requirePlanned(Fixtures.object(JsonNode.class, applied), new Redactor(List.of()));
    }

    @Test
    void aPlannedImageIsAllowedOnlyWithItsDigest() throws HelmException {
        String pinned = POD.formatted("shop:1@" + Fixtures.digest(1));
        apply(pinned, pinned);
        assertThatThrownBy(() -> apply(pinned, POD.formatted("shop:1"))).hasMessageContaining("shop:1");
    }

    @Test
    void onlyPlannedRoutesAreAllowed() throws HelmException {
        String own = INGRESS.formatted("shop");
        apply(own, own);
        assertThatThrownBy(() -> apply(own, INGRESS.formatted("bank"))).hasMessageContaining("bank");
    }
}
