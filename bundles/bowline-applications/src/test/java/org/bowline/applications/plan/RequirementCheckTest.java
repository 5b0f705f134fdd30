package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.api.plan.Plan;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.values.Values;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementCheckTest {
    private static final String FAST_CLAIM =
            "{kind: PersistentVolumeClaim, metadata: {name: a}, spec: {storageClassName: fast}}";

    private final List<HasMetadata> objects = new ArrayList<>(List.of(Fixtures.object(
            Node.class, "{metadata: {name: a, labels: {disk: ssd}}, status: {allocatable: {memory: 4Gi}}}")));
    private Revision installed = Revision.NONE;

    private Plan check(String... documents) throws IOException {
        Rendered next = Fixtures.revision(documents).rendered();
        PlanBuilder plan = new PlanBuilder(Action.UPGRADE, new ReleaseState(Fixtures.NEW, List.of()), installed);
        new RequirementCheck(
                        ClusterState.of(objects), (version, key) -> key.name().equals("existing"))
                .check(plan, next);
        return plan.build("1.0.0", Values.NONE, next);
    }

    @Test
    void aMissingStorageClassIsRefusedUnlessAVolumeHasIt() throws IOException {
        assertThat(check(FAST_CLAIM).refused()).map(Reason::refusal).contains(ApplicationRefusals.UNSUPPORTED);
        assertThat(check(FAST_CLAIM, "{kind: StorageClass, metadata: {name: fast}}")
                        .refused())
                .isEmpty();
        assertThat(check(FAST_CLAIM, "{kind: PersistentVolume, metadata: {name: a}}")
                        .refused())
                .isEmpty();

        objects.add(Fixtures.object(PersistentVolume.class, "{metadata: {name: a}, spec: {storageClassName: fast}}"));
        assertThat(check(FAST_CLAIM).refused()).isEmpty();
    }

    @Test
    void aProblemOfTheInstalledRevisionDoesNotPreventAChange() throws IOException {
        installed = Fixtures.revision(FAST_CLAIM);

        assertThat(check(FAST_CLAIM).refused()).isEmpty();
        assertThat(check(FAST_CLAIM).warnings()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodeSelector: {disk: ssd}                                 | 0
            nodeSelector: {disk: hdd}                                 | 1
            containers: [{resources: {requests: {memory: 4000Mi}}}]   | 0
            containers: [{resources: {requests: {memory: 5G}}}]       | 1
            containers: [{resources: {requests: {memory: plenty}}}]   | 0
            containers: [{resources: {limits: {example.com/gpu: 1}}}] | 1
            serviceAccountName: existing                              | 0
            serviceAccountName: missing                               | 1
            """)
    void whatPodsLackIsReportedOnce(String spec, int warnings) throws IOException {
        String pod = "{kind: Pod, metadata: {name: %s}, spec: {%s}}";

        Plan plan = check(pod.formatted("a", spec), pod.formatted("b", spec));

        assertThat(plan.warnings()).hasSize(warnings);
        assertThat(plan.refused()).isEmpty();
    }
}
