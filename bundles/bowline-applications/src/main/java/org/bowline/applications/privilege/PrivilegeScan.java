package org.bowline.applications.privilege;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;
import org.bowline.base.application.ChartObject;
import org.bowline.base.application.Manifests;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.yaml.YamlDocuments;
import org.bowline.kubernetes.client.api.PodSecurity;
import tools.jackson.databind.JsonNode;

/**
 * Collects the privileges of one rendering or revision of a chart, including those of all hooks that Bowline may run.
 * Not thread-safe; calls block on the API server.
 */
public final class PrivilegeScan implements YamlDocuments.Handler<ChartObject> {
    // A plan shows every privilege in full, so that none can hide behind the others.
    private static final int MAX_PRIVILEGES = 3000;
    private static final int MAX_TEXT = 1 << 20; // characters

    private final ServerObjects server;
    private final BaselineProbe baseline;
    private final String namespace;
    private final Set<String> clusterKinds = new HashSet<>(); // Kind.group, from the chart's own definitions
    private final List<Privilege> found = new ArrayList<>();
    private long characters;

    public PrivilegeScan(ServerObjects server, ReleaseName release) {
        this.server = server;
        baseline = new BaselineProbe(server);
        namespace = release.namespace();
    }

    /** Returns the privileges of a stored revision. */
    public static List<Privilege> of(Releases.Stored revision, Releases releases, KubernetesClient api)
            throws IOException {
        PrivilegeScan scan = new PrivilegeScan(new ServerObjects(api), revision.release());
        releases.forEachObject(revision, scan);
        return scan.found();
    }

    /**
     * Returns a check for the objects that are about to be applied. A chart can render differently than in the plan,
     * because it can read the cluster, the time and random numbers.
     */
    public YamlDocuments.Handler<ChartObject> allowingOnly(Allowance allowance, Redactor redactor) {
        return object -> {
            allowance.requirePlanned(object.tree(), redactor);
            for (Privilege privilege : privileges(object)) {
                if (!allowance.privileges().contains(privilege.id())) {
                    throw new HelmException("The chart now asks for a privilege that was not in the plan. "
                            + DisplayName.sanitise(redactor.apply(privilege.what()), 400));
                }
            }
        };
    }

    @Override
    public void accept(ChartObject object) throws IOException {
        for (Privilege privilege : privileges(object)) {
            found.add(privilege);
            characters += privilege.what().length();
            if (found.size() > MAX_PRIVILEGES || characters > MAX_TEXT) {
                throw new HelmException("The chart has too many privileges to list them in a plan");
            }
        }
    }

    public List<Privilege> found() {
        return List.copyOf(found);
    }

    private List<Privilege> privileges(ChartObject object) throws IOException {
        JsonNode tree = object.tree();
        ObjectKey key = object.key();
        if (key.kind().equals(ObjectKey.DEFINITION)
                && tree.at("/spec/scope").asString("").equals("Cluster")) {
            clusterKinds.add(tree.at("/spec/names/kind").asString("") + "."
                    + tree.at("/spec/group").asString(""));
        }
        List<Privilege> privileges = new ArrayList<>(ofPods(object));
        describe(object).forEach(what -> privileges.add(Privilege.of(what, key, Privilege.Type.OTHER)));
        if (object.form() == ChartObject.Form.AMBIGUOUS) {
            String what = "The " + name(key)
                    + " may have any privilege, because Helm can read its YAML differently than Bowline";
            privileges.add(Privilege.of(what, key, Privilege.Type.AMBIGUOUS));
        }
        return privileges;
    }

    private List<String> describe(ChartObject object) throws IOException {
        ObjectKey key = object.key();
        if (server.isClusterWide(object.apiVersion(), key.kind())
                || clusterKinds.contains(key.kind() + "." + Manifests.apiGroup(object.tree()))) {
            return ObjectRules.outside(
                    object.tree(), (key.kind().startsWith("Cluster") ? "The " : "The cluster-wide ") + name(key));
        }
        if (key.namespace().equals(namespace) && !PodSecurity.isSystem(namespace)) {
            return ObjectRules.inOwnNamespace(object.tree(), namespace);
        }
        return ObjectRules.outside(
                object.tree(), "The " + name(key) + " in the namespace " + DisplayName.sanitise(key.namespace(), 100));
    }

    private static String name(ObjectKey key) {
        return DisplayName.sanitise(key.kind() + " " + key.name(), 320);
    }

    private List<Privilege> ofPods(ChartObject object) throws IOException {
        JsonNode template = Manifests.podTemplate(object.tree());
        if (!template.has("spec") || Manifests.apiGroup(object.tree()).contains(".")) { // not a built-in kind
            return List.of();
        }
        ObjectKey key = object.key();
        List<Privilege> privileges = new ArrayList<>();
        Optional<List<String>> violations = baseline.violations(template);
        if (violations.isEmpty()) {
            privileges.add(Privilege.of(
                    "Kubernetes cannot check the pods of the " + name(key), key, Privilege.Type.UNCHECKED));
        }
        for (String violation : violations.orElse(List.of())) {
            privileges.add(
                    Privilege.of("Pods exceed the level baseline: " + violation, key, Privilege.Type.ABOVE_BASELINE));
        }
        String priority = template.at("/spec/priorityClassName").asString("");
        if (PodSecurity.isSystemPriority(priority)) {
            privileges.add(Privilege.of(
                    "Pods can evict others with the priority class " + priority, key, Privilege.Type.ABOVE_BASELINE));
        }
        Set<String> writable = writableVolumes(template.path("spec"));
        for (JsonNode volume : template.at("/spec/volumes")) {
            if (volume.hasNonNull("hostPath")) {
                String access = writable.contains(volume.path("name").asString("")) ? "" : ", read-only";
                privileges.add(Privilege.of(
                        "Pods mount the hostPath " + volume.at("/hostPath/path") + access,
                        key,
                        Privilege.Type.ABOVE_BASELINE));
            }
        }
        return privileges;
    }

    private static Set<String> writableVolumes(JsonNode pod) {
        return pod.findValues("volumeMounts").stream()
                .flatMap(JsonNode::valueStream)
                .filter(mount -> !mount.path("readOnly").booleanValue(false))
                .map(mount -> mount.path("name").asString(""))
                .collect(Collectors.toSet());
    }
}
