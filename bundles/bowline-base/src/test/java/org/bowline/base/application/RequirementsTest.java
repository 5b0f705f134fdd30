package org.bowline.base.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.MemoryBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementsTest {
    private static String requirements(String yaml) throws IOException {
        List<String> found = new ArrayList<>();
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            Manifests.forEachDocument(
                    new StringReader("{" + yaml + "}"),
                    budget,
                    object -> Requirements.of(object, "shop").forEach(one -> found.add(one.describe())));
        }
        return String.join("; ", found);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind: ConfigMap, metadata: {namespace: shop}                           | ''
            kind: ConfigMap, metadata: {namespace: other}                          | the Namespace other
            kind: PersistentVolumeClaim, spec: {storageClassName: null}            | ''
            kind: PersistentVolumeClaim, spec: {storageClassName: ""}              | a volume without a StorageClass
            kind: PersistentVolumeClaim, spec: {storageClassName: a, volumeName: b} | ''
            kind: PersistentVolumeClaim, spec: {dataSource: {name: a}}             | storage that supports dataSource in a claim
            kind: StatefulSet, spec: {volumeClaimTemplates: [{spec: {storageClassName: gp2}}]} | the StorageClass gp2
            kind: Service, spec: {type: NodePort, ports: [{port: 80}]}             | ''
            kind: Service, spec: {type: LoadBalancer, ports: [{port: 80}]}         | the port 80/TCP of the load balancer
            kind: Service, spec: {type: LoadBalancer, loadBalancerClass: a, ports: [{port: 80}]} | a load balancer of the class a
            kind: Ingress, spec: {}                                                | an ingress controller
            kind: Ingress, metadata: {annotations: {kubernetes.io/ingress.class: nginx}} | the IngressClass nginx
            kind: HorizontalPodAutoscaler, spec: {}                                | a metrics server for v1beta1.metrics.k8s.io
            kind: HorizontalPodAutoscaler, spec: {metrics: [{type: External}]}     | a metrics server for v1beta1.external.metrics.k8s.io
            kind: Service, spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.7}   | the address 192.0.2.7 of the load balancer
            kind: NetworkPolicy                                                    | a network that enforces policies
            kind: Queue, spec: {template: {spec: {serviceAccountName: a}}}         | ''
            """)
    void findsWhatAnObjectNeeds(String object, String expected) throws IOException {
        assertThat(requirements(object)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serviceAccountName: default, nodeSelector: {kubernetes.io/os: linux}   | ''
            priorityClassName: high, nodeSelector: {disk: ssd}                     | the PriorityClass high; a node with the label disk=ssd
            volumes: [{secret: {secretName: a}}, {configMap: {name: b, optional: true}}] | the Secret a
            initContainers: [{envFrom: [{configMapRef: {name: a}}]}]               | the ConfigMap a
            containers: [{env: [{valueFrom: {secretKeyRef: {name: a}}}]}]          | the Secret a
            containers: [{ports: [{hostPort: 80}]}]                                | the hostPort 80
            hostNetwork: true, containers: [{ports: [{hostPort: 80}]}]             | ''
            containers: [{resources: {limits: {cpu: 8, gpu: 1}, requests: {cpu: 2}}}] | a node with cpu=2; a node with gpu=1
            """)
    void findsWhatAPodNeeds(String pod, String expected) throws IOException {
        assertThat(requirements("kind: Job, spec: {template: {spec: {" + pod + "}}}"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            matchLabels: {app: db}                                      | true
            matchLabels: {app: web}                                     | false
            matchExpressions: [{key: app, operator: In, values: [db]}]  | true
            matchExpressions: [{key: app, operator: In, values: [web]}] | false
            """)
    void replicasNeedSeparateNodesOnlyIfTheyAvoidEachOther(String selector, boolean separate) throws IOException {
        String yaml = """
                kind: Deployment, spec: {replicas: 3, template: {metadata: {labels: {app: db}}, spec: {affinity:
                  {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {%s}}]}}}}}""";

        assertThat(requirements(yaml.formatted(selector)).startsWith("3 nodes")).isEqualTo(separate);
    }
}
