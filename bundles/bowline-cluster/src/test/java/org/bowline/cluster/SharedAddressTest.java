package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.junit.jupiter.api.Test;

class SharedAddressTest extends FiveHosts {
    @Test
    void thePlanNamesTheHostsThatHaveTheSameAddress() throws IOException {
        setAddresses(a, "192.0.2.1");
        setAddresses(b, "10.0.2.15", "192.0.2.2");
        setAddresses(c, "10.0.2.15", "192.0.2.3");

        assertThat(warnings("a b c")).singleElement().asString().startsWith("b, c have the same address, 10.0.2.15");
        assertThat(warnings("a b")).isEmpty();
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
        assertThat(a.clusters()
                        .plan(new ClusterChange.Add(fleet.roles("", "c")))
                        .warnings())
                .anyMatch(warning -> warning.startsWith("b, c have the same address"));
    }

    private List<String> warnings(String controlPlane) throws IOException {
        ClusterChange create = new ClusterChange.Create(
                "edge", FakeDriver.NAME, Optional.empty(), fleet.roles(controlPlane, ""), Map.of());
        return a.clusters().plan(create).warnings();
    }

    private void setAddresses(TestAgent host, String... ips) throws IOException {
        Member member = a.group.view().member(host.id()).orElseThrow();
        Endpoint before = member.facts().endpoints().get(0);
        List<Endpoint> endpoints = List.of(ips).stream()
                .map(ip -> new Endpoint(before.transport(), ip, before.port()))
                .toList();
        a.group.commit(Commit.of(
                TestAgent.ADMIN,
                new Change.Describe(new Member(
                        member.id(), member.key(), member.facts().withEndpoints(endpoints), member.link()))));
    }
}
