package org.bowline.applications.operation;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.privilege.Allowance;
import org.bowline.applications.privilege.NamespaceLevel;
import org.bowline.applications.privilege.Privilege;
import org.bowline.applications.privilege.PrivilegeScan;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Task;
import org.bowline.applications.values.Redactor;
import org.bowline.base.application.ChartObject;
import org.bowline.base.yaml.YamlDocuments;

/** Holds an operation to the privileges of its plan. Calls block on the API server, and can be repeated. */
record Confinement(KubernetesClient api, Task task) {
    /**
     * Gives the namespace the Pod Security level that the next revision needs.
     *
     * @param editors the namespace's editors now, because a kubeconfig may have been issued since the plan
     */
    void prepare(List<String> editors) throws IOException {
        Allowance allowance = allowance();
        new NamespaceLevel(api, task.release()).apply(allowance.level(), allowance.declaresNamespace(), editors);
    }

    private Allowance allowance() throws IOException {
        return OperationData.read(api, task.request().id())
                .map(data -> data.preparation().allowance())
                .orElse(Allowance.NONE);
    }

    /** See {@link PrivilegeScan#allowingOnly}. */
    YamlDocuments.Handler<ChartObject> guard(OperationData data) {
        return new PrivilegeScan(new ServerObjects(api), task.release())
                .allowingOnly(
                        data.preparation().allowance(),
                        new Redactor(data.toValues().secrets().values()));
    }

    /**
     * Restores a level that the chart has removed. Lowers the level if what is installed now, after a success or a
     * failure, does not need it.
     */
    void finish(ReleaseState state, Releases releases) throws IOException {
        NamespaceLevel level = new NamespaceLevel(api, task.release());
        if (allowance().level() != NamespaceLevel.Change.KEEP) {
            level.repair();
        }
        if (!level.isRaised() || !state.isReadable(releases)) {
            return;
        }
        Optional<Releases.Stored> current = state.current();
        List<Privilege> privileges = current.isPresent() ? PrivilegeScan.of(current.get(), releases, api) : List.of();
        if (Privilege.fitBaseline(privileges, task.release().namespace())) {
            level.lower();
        }
    }
}
