package org.bowline.driver.kubernetes.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.driver.kubernetes.model.EtcdState;

/**
 * A client for this node's etcd member, which uses etcd's gRPC gateway. Thread-safe; calls block like
 * {@link JsonClient}.
 */
public record Etcd(JsonClient client) {
    public static final String URL = "https://127.0.0.1:2379";

    /**
     * A member of the etcd cluster.
     *
     * @param name empty until the member has started for the first time
     */
    public record Member(String id, String name, String peerUrl, boolean learner) {}

    public EtcdState state() {
        JsonNode status;
        try {
            status = client.query("/v3/maintenance/status");
        } catch (IOException e) {
            return EtcdState.UNKNOWN;
        }
        String leader = status.path("leader").asText("0");
        if (status.path("isLearner").asBoolean()) {
            return EtcdState.LEARNER;
        }
        if (leader.equals("0")) {
            return EtcdState.NO_QUORUM;
        }
        if (!status.path("errors").isEmpty()) {
            return EtcdState.ALARM;
        }
        return leader.equals(status.at("/header/member_id").asText()) ? EtcdState.LEADER : EtcdState.FOLLOWER;
    }

    public List<Member> members() throws IOException {
        List<Member> members = new ArrayList<>();
        for (JsonNode one : client.query("/v3/cluster/member/list").path("members")) {
            members.add(new Member(
                    one.path("ID").asText(),
                    one.path("name").asText(),
                    one.at("/peerURLs/0").asText(),
                    one.path("isLearner").asBoolean()));
        }
        return members;
    }

    public Optional<Member> member(String peerUrl) throws IOException {
        return members().stream()
                .filter(member -> member.peerUrl().equals(peerUrl))
                .findFirst();
    }

    /**
     * Adds a node that has no data as a learner. An earlier member with the same URL is removed first, because a member
     * that has lost its log must not vote. Can be repeated until the node has started.
     *
     * @return the node's value of {@code initial-cluster}
     */
    public String add(String name, String peerUrl) throws IOException {
        if (member(peerUrl).filter(old -> !old.name().isEmpty()).isPresent()) {
            remove(peerUrl);
        }
        if (member(peerUrl).isEmpty()) {
            client.post("/v3/cluster/member/add", Map.of("peerURLs", List.of(peerUrl), "isLearner", true));
        }
        return members().stream()
                .map(member -> (member.peerUrl().equals(peerUrl) ? name : member.name()) + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
    }

    /** Makes a learner a voter. Fails until the learner has caught up. */
    public void promote(String peerUrl) throws IOException {
        Member member = member(peerUrl).orElseThrow(() -> new IOException(peerUrl + " is not a member of etcd"));
        if (member.learner()) {
            client.post("/v3/cluster/member/promote", Map.of("ID", member.id()));
        }
    }

    /** Removes a member if it exists. Fails if the remaining members would have no quorum. */
    public void remove(String peerUrl) throws IOException {
        Optional<Member> member = member(peerUrl);
        if (member.isPresent()) {
            client.post("/v3/cluster/member/remove", Map.of("ID", member.get().id()));
        }
    }
}
