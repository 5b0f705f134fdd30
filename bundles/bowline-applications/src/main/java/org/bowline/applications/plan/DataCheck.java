package org.bowline.applications.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.ChartSecret;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.origin.Origins;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.OriginOrder;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Tells a plan which data the next revision will run on. Thread-safe. Calls block on the API server. */
@Component(service = DataCheck.class)
public final class DataCheck {
    private final ApplicationData data;
    private final Origins origins;

    @Activate
    public DataCheck(@Reference ApplicationData data, @Reference Origins origins) {
        this.data = data;
        this.origins = origins;
    }

    Volumes volumes() throws RefusedException {
        return data.requireVolumes();
    }

    /** See {@link Origins#values}. */
    Values values(ReleaseState state) throws IOException {
        return origins.values(state);
    }

    /** Names the origin that {@link #values} has used, if any. */
    void describeValues(PlanBuilder plan, ReleaseState state) throws IOException {
        origins.inherited(state).ifPresent(plan::inheritValues);
    }

    /** Planning creates nothing, so it cannot show whether the chart would use the returned Secrets. */
    List<ChartSecret> planSecrets(PlanBuilder plan, ReleaseState state, Rendered next) throws IOException {
        List<ChartSecret> secrets = origins.secretsToRestore(state, next);
        for (ChartSecret secret : secrets) {
            plan.basedOn("secret " + secret.name());
            plan.warn(
                    "The Secret " + secret.name()
                            + " is restored with the passwords of the earlier data. A chart that reads it with lookup may prefer them to your values. Any other chart replaces them, and may then be unable to use the data");
        }
        return secrets;
    }

    /** Returns the titles of the operations that may be giving a revision's volumes other data. */
    List<String> runningReplacements(Application application, Revision revision) throws RefusedException {
        return data.runningReplacements(
                application.withClaims(revision.rendered().claims().keySet()));
    }

    /** Refuses the plan while one of the application's volumes may be getting other data. */
    void checkIdle(PlanBuilder plan, Application application) throws RefusedException {
        for (String title : data.runningReplacements(application.withClaims(plan.installedClaims()))) {
            plan.refuse(ApplicationRefusals.BUSY, "\"" + title + "\" is running");
        }
    }

    /** Lists the volumes that a revision starts or stops using, and warns about data that does not suit it. */
    void check(PlanBuilder plan, ReleaseState state, Revision to, List<Node> nodes) throws IOException {
        List<Volume> current = volumes().current();
        checkIdle(plan, state.application().withClaims(to.rendered().claims().keySet()));
        plan.compareVolumes(current, to.rendered());
        plan.listEmptyClaims(current, volumes().snapshots(), to.rendered());
        Set<String> originsInUse = volumes().originsInUse();
        for (Volume volume : current) {
            if (!to.rendered().hasClaim(volume.claim())) {
                continue;
            }
            boolean adopted = !plan.from().rendered().hasClaim(volume.claim());
            if (adopted && nodes.stream().noneMatch(node -> node.host().equals(volume.host()) && !node.lost())) {
                plan.warn(
                        "%s: %s is not a reachable node, so the volume's pods cannot start. First bring that host back into the cluster, or move or restore the volume"
                                .formatted(volume.claimName(), volume.hostName()));
            }
            if (adopted || hasOtherData(volume, state, originsInUse)) {
                compare(volume, to).forEach(plan::warn);
            }
        }
    }

    /** Describes how the installed revision differs from those that wrote its data, for example after a restore. */
    List<String> mismatches(ReleaseState state, Revision installed) throws IOException {
        List<String> found = new ArrayList<>();
        Set<String> originsInUse = volumes().originsInUse();
        for (Volume volume : volumes().current()) {
            if (installed.rendered().hasClaim(volume.claim()) && hasOtherData(volume, state, originsInUse)) {
                found.addAll(compare(volume, installed));
            }
        }
        return found;
    }

    private static boolean hasOtherData(Volume volume, ReleaseState state, Set<String> originsInUse) {
        return volume.origin()
                        .filter(origin -> OriginOrder.isAhead(origin, state))
                        .isPresent()
                || OriginOrder.isRestored(volume, state, originsInUse);
    }

    private List<String> compare(Volume volume, Revision revision) throws IOException {
        Optional<Origin> origin = volume.origin();
        List<String> differences = origin.isPresent()
                ? origins.compare(origin.get(), revision)
                : List.of("The version and the passwords that the data was written with are unknown");
        return differences.stream()
                .map(text -> volume.claimName() + ": " + text)
                .toList();
    }

    /** After an etcd restore, the snapshot before an upgrade can have the data of a later revision. */
    Volumes.Restore planRestore(PlanBuilder plan, Application application, String snapshot, Revision to)
            throws IOException {
        for (Volumes.SavedData saved : volumes().snapshots()) {
            Optional<Origin> origin = saved.origin();
            if (origin.isPresent()
                    && saved.name().equals(snapshot)
                    && to.rendered().hasClaim(saved.claim())) {
                origins.compare(origin.get(), to).forEach(text -> plan.warn(saved.claim() + ": " + text));
            }
        }
        return data.planRestore(application, snapshot);
    }
}
