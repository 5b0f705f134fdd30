package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.kubernetes.Connections.Attempt;
import org.bowline.itests.kubernetes.PolicyModel.Party;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Compares real connections with the {@link PolicyModel}: between nine pods in three namespaces on two nodes, directly
 * and through Services, and with the LAN and the pods' nodes. {@code -Dpolicy.sets=N} sets the number of seeds.
 */
class NetworkPolicyLongIT extends NetworkScenario {
    private static final int SETS = Integer.getInteger("policy.sets", 200);
    private static final int SERVICE_OFFSET = 1000; // a Service's port differs from the pod's
    private static final Map<String, Map<String, String>> NAMESPACE_LABELS =
            Map.of("x", Map.of("team", "red"), "y", Map.of("team", "blue"), "z", Map.of());
    private static final Map<String, Map<String, String>> POD_LABELS = Map.of(
            "a", Map.of("pod", "a", "tier", "front"), "b", Map.of("pod", "b", "tier", "back"), "c", Map.of("pod", "c"));
    private static final Map<String, Map<String, Integer>> NAMED_PORTS = Map.of(
            "a",
            Map.of("web/TCP", 80, "media/UDP", 80),
            "b",
            Map.of("web/TCP", 81),
            "c",
            Map.of("media/UDP", 81, "web/UDP", 80));

    private final List<Member> members = new ArrayList<>();
    private final Map<Attempt, Predicate<PolicyModel>> expectations = new LinkedHashMap<>();

    private record Member(Party party, TestPod pod, Agent node, JsonNode service) {}

    @Test
    @Order(1)
    void withoutPoliciesEverythingIsAllowed() throws IOException {
        createCluster();
        for (String namespace : PolicyModel.NAMESPACES) {
            send("create", List.of(object("Namespace", "", namespace, NAMESPACE_LABELS.get(namespace), Map.of())));
            for (String name : List.of("a", "b", "c")) {
                members.add(createMember(namespace, name, edge(1 + members.size() % 2)));
            }
        }
        for (Member server : members) {
            expectConnectionsOf(server);
        }

        awaitAgreement("no policies", new PolicyModel(List.of()));
    }

    private Member createMember(String namespace, String name, Agent node) throws IOException {
        List<?> named = NAMED_PORTS.get(name).entrySet().stream()
                .map(port -> Map.of(
                        "name",
                        port.getKey().split("/")[0],
                        "protocol",
                        port.getKey().split("/")[1],
                        "containerPort",
                        port.getValue()))
                .toList();
        Map<String, ?> probe =
                Map.of("tcpSocket", Map.of("port", 80), "periodSeconds", 2, "timeoutSeconds", 5, "failureThreshold", 1);
        List<?> ports = Stream.of("TCP", "UDP")
                .flatMap(protocol -> PORTS.stream()
                        .map(port -> Map.of(
                                "name",
                                protocol.toLowerCase(Locale.ROOT) + port,
                                "protocol",
                                protocol,
                                "port",
                                SERVICE_OFFSET + port,
                                "targetPort",
                                port)))
                .toList();
        eventually(() -> send(
                "apply",
                List.of(
                        pod(
                                namespace,
                                name,
                                node,
                                POD_LABELS.get(name),
                                Map.of("ports", named, "readinessProbe", probe)),
                        object(
                                "Service",
                                namespace,
                                name,
                                Map.of(),
                                Map.of("type", "NodePort", "selector", Map.of("pod", name), "ports", ports)))));
        TestPod pod = attach(namespace, name);
        Map<String, String> namespaceLabels = new HashMap<>(NAMESPACE_LABELS.get(namespace));
        namespaceLabels.put("kubernetes.io/metadata.name", namespace);
        Party party = new Party(namespace, namespaceLabels, POD_LABELS.get(name), pod.address(), NAMED_PORTS.get(name));
        return new Member(
                party,
                pod,
                node,
                get("service " + name + " --namespace=" + namespace).path("spec"));
    }

    private void expectConnectionsOf(Member server) throws IOException {
        Party outside = new Party("", Map.of(), Map.of(), stranger.address(), Map.of());
        NetworkNamespace host = NetworkNamespace.of(site.lab(), server.node().name());
        String own = server.pod().namespace() + "/" + server.pod().name();
        for (JsonNode port : server.service().path("ports")) {
            String protocol = port.path("protocol").asString();
            boolean tcp = protocol.equals("TCP");
            int number = port.path("targetPort").asInt();
            for (Member client : members) {
                String name = client.pod().namespace() + "/" + client.pod().name() + " to " + own;
                Predicate<PolicyModel> allowed =
                        model -> model.allows(client.party(), server.party(), protocol, number);
                expectations.put(
                        new Attempt(
                                name, client.pod().network(), tcp, server.pod().address(), number),
                        allowed);
                expectations.put(
                        new Attempt(
                                name,
                                client.pod().network(),
                                tcp,
                                server.service().path("clusterIP").asString(),
                                SERVICE_OFFSET + number),
                        allowed);
            }
            expectations.put(
                    new Attempt(
                            "the LAN to " + own,
                            lan,
                            tcp,
                            site.host(server.node()).address(),
                            port.path("nodePort").asInt()),
                    model -> model.allows(outside, server.party(), protocol, number));
            expectations.put(
                    new Attempt(own + " to the LAN", server.pod().network(), tcp, stranger.address(), number),
                    model -> model.allows(server.party(), outside, protocol, number));
            expectations.put(
                    new Attempt("the node to " + own, host, tcp, server.pod().address(), number), model -> true);
        }
    }

    /** Returns the number of connections that are allowed. */
    private int awaitAgreement(String name, PolicyModel model) {
        List<Attempt> expected = expectations.keySet().stream()
                .filter(attempt -> expectations.get(attempt).test(model))
                .toList();
        eventually(() -> {
            Set<Attempt> open = Connections.attempt(List.copyOf(expectations.keySet()), SILENCE)
                    .keySet();
            List<String> wrong = expectations.keySet().stream()
                    .filter(attempt -> open.contains(attempt) != expected.contains(attempt))
                    .map(attempt -> attempt + (open.contains(attempt) ? " is open" : " is closed"))
                    .toList();
            assertThat(wrong).as("%s: %s", name, model).isEmpty();
        });
        return expected.size();
    }

    @Test
    @Order(2)
    void generatedPoliciesAllowExactlyWhatTheSpecificationSays() throws IOException {
        List<String> addresses = Stream.concat(
                        members.stream().map(member -> member.pod().address()), Stream.of(stranger.address()))
                .toList();
        String readiness =
                "get pods --all-namespaces -l pod -o jsonpath={..conditions[?(@.type=='Ready')].lastTransitionTime}";
        String readyBefore = kubectl(readiness);
        long allowed = 0;

        for (int seed = 1; seed <= SETS; seed++) {
            PolicyModel model = PolicyModel.generate(seed, addresses);
            send(
                    seed == 1 ? "create" : "replace",
                    model.policies().stream().map(PolicyModel.Policy::object).toList());
            allowed += awaitAgreement("seed " + seed, model);
        }

        long all = (long) SETS * expectations.size();
        System.out.printf("%d sets of policies allowed %d of %d connections.%n", SETS, allowed, all);
        assertThat(allowed).isBetween(all / 5, all * 4 / 5);
        assertThat(kubectl(readiness)).as("the kubelets' probes").isNotBlank().isEqualTo(readyBefore);
        awaitHealthy(2);
    }
}
