package org.bowline.driver.container.manifest;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.driver.container.manifest.KubernetesManifest.Backend;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.Node;

/** Reads the objects of one manifest, and joins them. Used once. */
final class ManifestReader {
    /** A label of DNS (RFC 1123), which is also safe as the name of a file. */
    static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    static final Pattern SUBDOMAIN = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,198}[a-z0-9])?");
    static final String NAME_RULE = "lower-case letters, digits and dashes";

    private static final int MAX_DEPTH = 50; // SnakeYAML's own limit, which it applies only after scanning
    private static final int MAX_WORKLOADS = 50;
    private static final int MAX_VALUES = 50_000; // each takes some hundred bytes of the heap

    /** Kinds that are left out with a warning: charts are full of them, and the pods run without. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "ServiceAccount",
            "Role",
            "RoleBinding",
            "ClusterRole",
            "ClusterRoleBinding",
            "PodDisruptionBudget",
            "HorizontalPodAutoscaler",
            "NetworkPolicy",
            "Ingress");

    /** The API version of each kind that is supported. */
    private static final Map<String, String> KINDS = new TreeMap<>(Map.of(
            "Pod", "v1",
            "Deployment", "apps/v1",
            "DaemonSet", "apps/v1",
            "Service", "v1",
            "ConfigMap", "v1",
            "Secret", "v1",
            "PersistentVolumeClaim", "v1",
            "Namespace", "v1"));

    private record KubernetesObject(String kind, String name, String namespace, ManifestField root) {}

    private final Findings findings = new Findings();
    private final Map<String, KubernetesObject> objects = new LinkedHashMap<>();
    private final ConfigSources sources = new ConfigSources();
    private final String nodeName;
    private final String nodeAddress;
    private final Map<String, Digest> images;

    ManifestReader(String nodeName, String nodeAddress, Map<String, Digest> images) {
        this.images = images;
        this.nodeName = nodeName;
        this.nodeAddress = nodeAddress;
    }

    KubernetesManifest read(byte[] yaml) throws RefusedException {
        try {
            return read(documents(yaml));
        } catch (Findings.TooLargeException e) {
            throw invalid("It is too large once its aliases, variables and volumes are filled in");
        }
    }

    private KubernetesManifest read(List<Node> documents) throws RefusedException {
        documents.forEach(node -> add(ManifestField.of("the object", node, findings), true));
        all("ConfigMap", "Secret").forEach(object -> sources.add(object.kind(), object.name(), object.root()));
        all("PersistentVolumeClaim").forEach(ManifestReader::claim);
        List<Workload> workloads =
                all("Pod", "Deployment", "DaemonSet").map(this::workload).toList();
        List<Backend> backends = all("Service")
                .flatMap(service -> new ServiceReader(
                                service.name(),
                                service.namespace(),
                                service.root().get("spec"))
                        .backends(workloads))
                .toList();
        List<String> warnings = findings.end();
        if (workloads.isEmpty() || workloads.size() > MAX_WORKLOADS) {
            throw invalid("It has %d Pods, Deployments and DaemonSets; 1 to %d can be run"
                    .formatted(workloads.size(), MAX_WORKLOADS));
        }
        return new KubernetesManifest(workloads, backends, warnings);
    }

    private static List<Node> documents(byte[] yaml) throws RefusedException {
        if (yaml.length > KubernetesManifest.MAX_SIZE) {
            throw invalid("It has more than " + (KubernetesManifest.MAX_SIZE >> 20) + " MiB");
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(yaml))
                    .toString();
            Yaml parser = new Yaml(new SafeConstructor(new LoaderOptions()));
            requireSmall(parser.parse(new StringReader(text)));
            List<Node> all = new ArrayList<>();
            parser.composeAll(new StringReader(text)).forEach(all::add);
            return all;
        } catch (CharacterCodingException e) {
            throw invalid("It is not text in UTF-8");
        } catch (MarkedYAMLException e) {
            throw invalid(
                    "Line %d: this is not YAML: %s".formatted(e.getProblemMark().getLine() + 1, e.getProblem()));
        } catch (YAMLException e) {
            throw invalid("It is not YAML: " + e.getMessage());
        }
    }

    private static void requireSmall(Iterable<Event> events) throws RefusedException {
        int count = 0;
        int depth = 0;
        for (Event event : events) {
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (++count > MAX_VALUES || depth > MAX_DEPTH) {
                throw invalid(
                        "It has more than %d keys and values, or more than %d levels".formatted(MAX_VALUES, MAX_DEPTH));
            }
        }
    }

    private static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.MANIFEST_INVALID, detail);
    }

    /** @param top whether it is a document of its own, which may be a list of objects */
    private void add(ManifestField root, boolean top) {
        if (!root.exists()) {
            return;
        }
        ManifestField kind = root.get("kind");
        String word = kind.text("");
        if (top && word.equals("List")) {
            root.accept("apiVersion", "metadata");
            root.get("items").list().forEach(item -> add(item, false));
        } else if (WITHOUT_EFFECT.contains(word) || isHelmTest(root)) {
            kind.warn(word + (isHelmTest(root) ? " is a test of Helm, and is left out" : " has no effect here"));
            root.map();
        } else if (KINDS.containsKey(word)) {
            root.get("apiVersion").oneOf(KINDS.get(word));
            root.accept("status");
            add(word, root);
        } else {
            kind.refuse(
                    kind.exists()
                            ? word + " is not supported, only " + String.join(", ", KINDS.keySet())
                            : "is missing");
            root.map(); // its other fields would only repeat that
        }
    }

    private static boolean isHelmTest(ManifestField root) {
        ManifestField annotations = root.get("metadata").map().get("annotations");
        return annotations != null
                && annotations.texts().getOrDefault("helm.sh/hook", "").startsWith("test");
    }

    /** All namespaces are one here, and a pod has the name of its workload, of whichever kind. */
    private void add(String kind, ManifestField root) {
        boolean workload = List.of("Pod", "Deployment", "DaemonSet").contains(kind);
        ManifestField metadata = root.get("metadata");
        metadata.map();
        String name = metadata.get("name").text(workload || kind.equals("Service") ? LABEL : SUBDOMAIN, NAME_RULE);
        ManifestField namespace = metadata.get("namespace");
        KubernetesObject object = new KubernetesObject(
                kind, name, namespace.exists() ? namespace.text(LABEL, NAME_RULE) : "default", root);
        KubernetesObject before = objects.putIfAbsent((workload ? "Pod" : kind) + " " + name, object);
        if (before != null) {
            metadata.get("name")
                    .refuse(name + " is taken by the " + before.kind() + " in line "
                            + before.root().line());
        }
        if (before != null || kind.equals("Namespace")) {
            root.map();
        }
    }

    private Stream<KubernetesObject> all(String... kinds) {
        return objects.values().stream().filter(object -> List.of(kinds).contains(object.kind()));
    }

    private static void claim(KubernetesObject claim) {
        ManifestField spec = claim.root().get("spec");
        spec.accept("resources", "storageClassName", "volumeName");
        spec.get("volumeMode").oneOf("Filesystem");
        spec.get("accessModes").list().stream()
                .filter(mode -> mode.text("").endsWith("Many"))
                .forEach(mode -> mode.warn(mode.text("") + " has no effect here: each node has a folder of its own"));
    }

    private Workload workload(KubernetesObject object) {
        ManifestField controller = new ManifestField("spec", null, object.root().line(), findings);
        ManifestField template = object.root();
        if (!object.kind().equals("Pod")) {
            controller = object.root().get("spec");
            controller.accept("selector", "strategy", "updateStrategy", "revisionHistoryLimit");
            template = controller.get("template");
        }
        ManifestField metadata = template.get("metadata");
        metadata.map();
        ManifestField spec = template.get("spec");
        Map<String, String> fields = Map.of(
                "metadata.name",
                object.name(),
                "metadata.namespace",
                object.namespace(),
                "spec.nodeName",
                nodeName,
                "status.hostIP",
                nodeAddress,
                "status.podIP",
                nodeAddress);
        return new Workload(
                new PodReader(sources, fields, images).read(object.name(), spec, controller),
                metadata.get("labels").texts(),
                nodeSelector(spec),
                object.kind().equals("DaemonSet")
                        ? OptionalInt.empty()
                        : OptionalInt.of(controller.get("replicas").number(0, 10_000, 1)),
                object.root().line());
    }

    private static Map<String, String> nodeSelector(ManifestField spec) {
        Map<String, String> selector = new HashMap<>();
        spec.get("nodeSelector").map().forEach((label, value) -> {
            if (!Workload.NODE_LABELS.contains(label)) {
                value.refuse("is no label of a node; they have " + String.join(", ", Workload.NODE_LABELS));
            }
            selector.put(label, value.text(""));
        });
        if (spec.get("nodeName").exists()) {
            selector.put(Workload.HOSTNAME, spec.get("nodeName").text(""));
        }
        return selector;
    }
}
