package org.bowline.driver.kubernetes.access;

import java.util.List;

/**
 * The kubeconfigs of a cluster, as far as one host knows them. An id up to {@code newest} that is not listed has been
 * revoked. A takeover can list it again, so {@link Authorization} also remembers the latest revocations.
 *
 * @param newest a later id belongs to a kubeconfig that this host has not heard of yet
 */
public record KubeconfigList(String cluster, String newest, List<IssuedKubeconfig> items) {
    public KubeconfigList {
        items = List.copyOf(items);
    }

    /** Returns the ids of the kubeconfigs that name a namespace, and may change it. */
    public List<String> editorsOf(String namespace) {
        return items.stream()
                .filter(one ->
                        one.grant().canWrite() && one.grant().namespaces().contains(namespace))
                .map(IssuedKubeconfig::id)
                .toList();
    }

    boolean covers(String id) {
        return id.compareTo(newest) <= 0;
    }
}
