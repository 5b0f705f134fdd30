package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import org.bowline.applications.Fixtures;
import org.bowline.base.operation.StepAttempt;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs without a garbage collector, so that the finalizer shows what would happen to the dependents. */
@Timeout(300)
class WorkloadsApiIT {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    @Test
    void aStatefulSetIsDeletedWithoutTheClaimsThatItOwns() {
        String yaml = """
                kind: StatefulSet
                metadata: {name: db, namespace: %s}
                spec:
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
                  volumeClaimTemplates:
                    - metadata: {name: data}
                      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """.formatted(SERVER.newNamespace());
        Resource<StatefulSet> database = SERVER.client().resource(Fixtures.object(StatefulSet.class, yaml));
        database.create();
        StepAttempt untilMarked = () -> {
            if (database.require().isMarkedForDeletion()) {
                throw new IOException("marked");
            }
        };

        assertThatThrownBy(() -> new Workloads(SERVER.client())
                        .delete(Fixtures.revision(yaml).rendered().workloads(), untilMarked))
                .hasMessage("marked");

        assertThat(database.require().getFinalizers()).containsExactly("orphan");
    }
}
