package org.bowline.applications.privilege;

import java.util.Set;
import org.bowline.api.DisplayName;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.values.Redactor;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.Requirement;
import org.bowline.base.application.Requirements;
import tools.jackson.databind.JsonNode;

/**
 * What a confirmed plan allows.
 *
 * @param privileges the ids of those that the chart may have
 * @param images the references that it may have, after pinning
 * @param routes the host names and paths that its Ingresses may have
 * @param declaresNamespace whether the release's namespace is among the chart's templates
 */
public record Allowance(
        Set<String> privileges,
        Set<String> images,
        Set<String> routes,
        NamespaceLevel.Change level,
        boolean declaresNamespace) {
    public static final Allowance NONE = new Allowance(Set.of(), Set.of(), Set.of(), NamespaceLevel.Change.KEEP, false);

    public Allowance {
        privileges = Set.copyOf(privileges);
        images = Set.copyOf(images);
        routes = Set.copyOf(routes);
    }

    /** Throws if an object has an image or an Ingress route that the plan has not checked. */
    public void requirePlanned(JsonNode object, Redactor redactor) throws HelmException {
        for (String image : Manifests.images(object)) {
            if (!images.contains(image)) {
                throw unplanned("an image", redactor.apply(image));
            }
        }
        for (Requirement needed : Requirements.of(object, "")) {
            if (needed.type() == Requirement.Type.INGRESS_ROUTE && !routes.contains(needed.value())) {
                throw unplanned("an Ingress route", redactor.apply(needed.value()));
            }
        }
    }

    private static HelmException unplanned(String kind, String value) {
        return new HelmException(
                "The chart now has " + kind + " that was not in the plan: " + DisplayName.sanitise(value, 400));
    }
}
