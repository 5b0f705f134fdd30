package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.state.Phase;
import org.bowline.applications.status.PodRollout;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what follows when stopping an application, or changing a stopped one, fails or is cancelled. */
@Timeout(300)
class StoppedChangesApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = serverWithControllers();

    private static final String EXTRA = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: orders.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Order, plural: orders}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}
            """;
    private static final String CRON_JOB = """
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: mail}
            spec:
              schedule: '@yearly'
              jobTemplate:
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: {{ quote .Values.image }}}]}}}
            """;

    StoppedChangesApiIT() {
        super(SERVER);
    }

    private <T extends HasMetadata> Resource<T> object(Class<T> type, String name) {
        return api.resources(type).inNamespace(shop.namespace()).withName(name);
    }

    private boolean isStopped(Class<? extends HasMetadata> type, String name) {
        return object(type, name).require().getMetadata().getAnnotations().containsKey(PodRollout.STOPPED);
    }

    private Applications.Proposal rollbackWithData(int revision) throws IOException {
        return applications.rollback(shop, Optional.of(revision), true, Optional.empty(), USER);
    }

    @Test
    void theInstalledVersionDoesNotStartByDefaultOnTheDataOfAFailedRollback() throws IOException {
        enableSnapshots();
        complete(install(""));
        complete(upgrade(""));
        complete(switchPods(Action.STOP));
        snapshots.failure = Optional.of("A chunk is missing");
        start(rollback(true));
        assertThat(finish(steps)).contains("stopped again", "The data was not changed");
        snapshots.failure = Optional.empty();

        String id = start(rollbackWithData(1));
        advanceTo(Phase.APPLY);
        operations.cancel(id, USER);

        assertThat(finish(steps)).contains("stopped again", "The data was restored");
        assertThat(releases.of(shop)).hasSize(2);
        assertThat(isStopped(StatefulSet.class, "db")).isTrue();
        refusal(ApplicationRefusals.CHANGE_INCOMPLETE, () -> start(switchPods(Action.START)));
        refusal(ApplicationRefusals.REVISION_REQUIRED, () -> start(rollback(false)));

        complete(rollbackWithData(1));

        assertThat(applied()).containsEntry("version", "1.0.0");
        assertThat(isStopped(StatefulSet.class, "db")).isFalse();
        assertThat(switchPods(Action.START).plan().refused()).isEmpty();
    }

    @Test
    void aFailedUpgradeIsRolledBackWithItsDataAndOrphansNoObject() throws IOException {
        enableSnapshots();
        complete(install(""));
        complete(switchPods(Action.STOP));
        content.addPackage("2.0.0", EXTRA);
        start(upgrade("mode: rejected"));
        assertThat(finish(steps)).contains("stopped again");
        snapshots.data = "migrated rows";

        assertThat(upgrade("").plan().refused())
                .as("it keeps the ConfigMap, and the rejected Service does not exist")
                .isEmpty();
        Applications.Proposal without = applications.upgrade(shop, request("1.0.0", "", 120), USER);
        assertThat(refusal(ApplicationRefusals.LEFTOVER, () -> start(without))).contains("ConfigMap extra");

        complete(rollback(true));

        assertThat(snapshots.data).isEqualTo("old rows");
        assertThat(applied()).containsEntry("version", "1.0.0");
        assertThat(object(ConfigMap.class, "extra").get()).isNull();
        assertThat(api.resources(CustomResourceDefinition.class)
                        .withName("orders.example.com")
                        .get())
                .as("a definition is kept with its objects")
                .isNotNull()
                .matches(definition -> !definition.isMarkedForDeletion());
    }

    @Test
    void aChangeStartsWhatWasStoppedWithoutAHandoverToHelm() throws IOException {
        content.addPackage("1.0.0", CRON_JOB);
        content.addPackage("2.0.0", CRON_JOB);
        complete(install(""));
        markStopped(object(StatefulSet.class, "db"), "bowline-switch", "{}");
        markStopped(object(CronJob.class, "mail"), "another", "{\"suspend\": true}");

        complete(upgrade(""));

        assertThat(isStopped(StatefulSet.class, "db")).isFalse();
        assertThat(object(StatefulSet.class, "db").require().getSpec().getReplicas())
                .as("the chart's number, and not the one before the stop")
                .isZero();
        assertThat(isStopped(CronJob.class, "mail")).isFalse();
        assertThat(object(CronJob.class, "mail").require().getSpec().getSuspend())
                .isFalse();
    }

    private static void markStopped(Resource<?> object, String manager, String spec) {
        PatchContext context = PatchContext.of(PatchType.JSON_MERGE);
        context.setFieldManager(manager);
        object.patch(context, """
                {"metadata": {"annotations": {"%s": "1"}}, "spec": %s}""".formatted(PodRollout.STOPPED, spec));
    }

    @Test
    void theApplicationIsStoppedAgainEvenIfTheFailedRevisionCannotBeRead() throws IOException {
        complete(install(""));
        complete(switchPods(Action.STOP));
        String id = start(upgrade(""));
        advanceTo(Phase.VERIFY);
        Secret revision = object(Secret.class, "sh.helm.release.v1.shop.v2").require();
        api.resource(revision).delete();
        revision.setStringData(Map.of("release", "junk"));
        revision.getMetadata().setUid(null); // Releases remembers the contents by uid
        revision.getMetadata().setResourceVersion(null);
        api.resource(revision).create();

        operations.cancel(id, USER);

        assertThat(finish(steps)).contains("stopped again", "Revision 2 cannot be read");
        assertThat(isStopped(StatefulSet.class, "db")).isTrue();
    }
}
