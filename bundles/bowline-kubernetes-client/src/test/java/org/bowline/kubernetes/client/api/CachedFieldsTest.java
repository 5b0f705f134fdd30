package org.bowline.kubernetes.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class CachedFieldsTest {
    @Test
    void aContainerKeepsItsPortsButNotItsEnvironment() {
        String json = """
                {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "web:1",
                  "env": [{"name": "PASSWORD", "value": "secret"}], "ports": [{"name": "http", "containerPort": 80}]}]}}""";

        Pod pod = new CacheSerialization(new ObjectMapper(), new CacheBudget(new KubernetesSerialization()))
                .unmarshal(json, Pod.class);
        CachedFields.trim(pod);

        Container container = pod.getSpec().getContainers().get(0);
        assertThat(container.getPorts()).extracting(ContainerPort::getName).containsExactly("http");
        assertThat(container.getEnv()).isEmpty();
    }
}
