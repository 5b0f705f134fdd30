package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bowline.itests.Agent;

/** A copy of the Kubernetes credentials of a running control-plane node, which can be tried on the other nodes. */
record StolenCredentials(KubernetesSite site, Path directory) {
    private static final String API = "https://127.0.0.1:6443/api";

    /** The arguments of curl that use each credential. */
    private static final Map<String, String> USES = Map.of(
            "administrator", "--cert admin.crt --key node.key " + API,
            "service account", "--header @token " + API,
            "front proxy", "--cert front-proxy.crt --key node.key --header 'X-Remote-User: thief' " + API,
            "kubelet client", "--cert admin.crt --key node.key https://$address:10250/pods",
            "etcd client", "--cert etcd.crt --key node.key https://127.0.0.1:2379/version");

    /** Copies the credentials, and checks that all of them work. */
    static StolenCredentials copy(KubernetesSite site, Agent node) throws IOException {
        Path directory = Files.createTempDirectory(site.lab().directory(), "stolen");
        for (String file : List.of("admin.crt", "front-proxy.crt", "etcd.crt", "node.key", "ca.crt")) {
            Files.writeString(directory.resolve(file), site.on(node, "cat " + KubernetesScenario.CONFIG + file));
        }
        String token = site.kubectl("create", "token", "coredns", "--namespace=kube-system", "--duration=24h");
        Files.writeString(directory.resolve("token"), "Authorization: Bearer " + token.strip());
        StolenCredentials stolen = new StolenCredentials(site, directory);
        assertThat(stolen.acceptedBy(node)).hasSameElementsAs(USES.keySet());
        return stolen;
    }

    /** Returns the names of the credentials that a control-plane node accepts. */
    List<String> acceptedBy(Agent node) throws IOException {
        List<String> accepted = new ArrayList<>();
        for (Map.Entry<String, String> use : USES.entrySet()) {
            String command =
                    "cd %s && address=%s && { curl -sk -m 20 --noproxy '*' -o /dev/null -w '%%{http_code}' %s || true; }"
                            .formatted(directory, site.host(node).address(), use.getValue());
            if (site.on(node, command).strip().matches("200|403")) { // 403 follows a successful authentication
                accepted.add(use.getKey());
            }
        }
        return accepted;
    }

    /** Returns the Kubernetes CA at the time of the theft, in PEM format. */
    String authority() throws IOException {
        return Files.readString(directory.resolve("ca.crt"));
    }
}
