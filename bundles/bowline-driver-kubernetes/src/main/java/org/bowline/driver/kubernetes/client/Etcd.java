package org.bowline.driver.kubernetes.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.StoredObjects;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.jspecify.annotations.Nullable;

/**
 * A client for this node's etcd member, which uses etcd's gRPC gateway. Thread-safe; a request blocks for up to 15 s,
 * unless it has a timeout.
 */
public record Etcd(NodeHttpClient client) implements StoredObjects {
    public static final String URL = "https://127.0.0.1:2379";

    private static final int PAGE = 500; // keys

    /**
     * A member of the etcd cluster.
     *
     * @param name empty until the member has started for the first time
     */
    public record Member(String id, String name, String peerUrl, boolean learner) {}

    /**
     * A new member that has not started yet.
     *
     * @param initialCluster the member's value of {@code initial-cluster}
     */
    public record Admission(String memberId, String initialCluster) {}

    /** @param memberId empty if the member does not respond */
    public record MemberStatus(EtcdState state, Optional<String> memberId) {}

    /**
     * The state of a member's database.
     *
     * @param bytes the size of the file, which counts towards the quota
     * @param usedBytes the part of the file that is not free
     */
    public record Usage(boolean leader, long revision, long bytes, long usedBytes) {}

    /** @param type {@code NOSPACE} or {@code CORRUPT} */
    public record Alarm(
            @JsonProperty("memberID") String member,
            @JsonProperty("alarm") String type) {}

    // The gateway's messages. It omits fields that are zero, false or empty.
    record Header(@JsonProperty("member_id") String memberId) {}

    record Status(
            Header header,
            @Nullable String leader,
            @JsonProperty("isLearner") boolean learner,
            @Nullable List<String> errors) {
        EtcdState state() {
            if (learner) {
                return EtcdState.LEARNER;
            }
            if (leader == null || leader.equals("0")) {
                return EtcdState.NO_QUORUM;
            }
            if (errors != null && !errors.isEmpty()) {
                return EtcdState.ALARM;
            }
            return leader.equals(header.memberId()) ? EtcdState.LEADER : EtcdState.FOLLOWER;
        }
    }

    private record Revision(@JsonProperty("member_id") String memberId, String revision) {}

    private record Sizes(Revision header, @Nullable String leader, String dbSize, String dbSizeInUse) {}

    private record AlarmList(@Nullable List<Alarm> alarms) {}

    private record ListedMember(
            @JsonProperty("ID") String id,
            @Nullable String name,
            @JsonProperty("peerURLs") List<String> peerUrls,
            @JsonProperty("isLearner") boolean learner) {}

    private record MemberList(List<ListedMember> members) {}

    private record KeyValue(String key, @Nullable String value) {} // in Base64

    private record Range(@Nullable List<KeyValue> kvs, boolean more) {
        Stream<KeyValue> entries() {
            return Stream.ofNullable(kvs).flatMap(List::stream);
        }
    }

    public MemberStatus status() {
        try {
            Status status = query("/v3/maintenance/status", Status.class);
            return new MemberStatus(status.state(), Optional.of(status.header().memberId()));
        } catch (IOException e) {
            return new MemberStatus(EtcdState.UNKNOWN, Optional.empty());
        }
    }

    public Usage usage() throws IOException {
        Sizes sizes = query("/v3/maintenance/status", Sizes.class);
        return new Usage(
                sizes.header().memberId().equals(sizes.leader()),
                Long.parseLong(sizes.header().revision()),
                Long.parseLong(sizes.dbSize()),
                Long.parseLong(sizes.dbSizeInUse()));
    }

    /** Returns the alarms of all members. */
    public List<Alarm> alarms() throws IOException {
        return Objects.requireNonNullElse(
                query("/v3/maintenance/alarm", AlarmList.class).alarms(), List.of());
    }

    public void disarm(Alarm alarm) throws IOException {
        Map<String, String> request = Map.of("action", "DEACTIVATE", "memberID", alarm.member(), "alarm", alarm.type());
        client.post("/v3/maintenance/alarm", request, AlarmList.class, NodeHttpClient.TIMEOUT);
    }

    /** Discards the history of all members before a revision, unless that has been done. Waits only for this member. */
    public void compact(long revision, Duration timeout) throws IOException {
        try {
            client.post("/v3/kv/compaction", Map.of("revision", revision, "physical", true), Range.class, timeout);
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("has been compacted")) {
                throw e;
            }
        }
    }

    /** Rewrites this member's database without its free space. The member serves no requests in the meantime. */
    public void defragment(Duration timeout) throws IOException {
        client.post("/v3/maintenance/defragment", Map.of(), Range.class, timeout);
    }

    public List<Member> members() throws IOException {
        return query("/v3/cluster/member/list", MemberList.class).members().stream()
                .map(one -> new Member(
                        one.id(),
                        Objects.requireNonNullElse(one.name(), ""),
                        one.peerUrls().get(0),
                        one.learner()))
                .toList();
    }

    public Optional<Member> member(String peerUrl) throws IOException {
        return members().stream()
                .filter(member -> member.peerUrl().equals(peerUrl))
                .findFirst();
    }

    private Member require(String peerUrl) throws IOException {
        return member(peerUrl).orElseThrow(() -> new IOException(peerUrl + " is not a member of etcd"));
    }

    /**
     * Adds a node that has no data as a learner. An earlier member with the same URL is removed first, because a member
     * that has lost its log must not vote. Can be repeated until the node has started.
     */
    public Admission add(String name, String peerUrl) throws IOException {
        if (member(peerUrl).filter(old -> !old.name().isEmpty()).isPresent()) {
            remove(peerUrl);
        }
        if (member(peerUrl).isEmpty()) {
            changeMembers("add", Map.of("peerURLs", List.of(peerUrl), "isLearner", true));
        }
        String initialCluster = members().stream()
                .map(member -> (member.peerUrl().equals(peerUrl) ? name : member.name()) + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
        return new Admission(require(peerUrl).id(), initialCluster);
    }

    /** Makes a learner a voter. Fails until the learner has caught up. */
    public void promote(String peerUrl) throws IOException {
        Member member = require(peerUrl);
        if (member.learner()) {
            changeMembers("promote", Map.of("ID", member.id()));
        }
    }

    /** Removes a member if it exists. Fails if the remaining members would have no quorum. */
    public void remove(String peerUrl) throws IOException {
        Optional<Member> member = member(peerUrl);
        if (member.isPresent()) {
            changeMembers("remove", Map.of("ID", member.get().id()));
        }
    }

    @Override
    public List<String> keys(String directory) throws IOException {
        String end = directory.substring(0, directory.length() - 1) + "0"; // the character after the slash
        List<String> keys = new ArrayList<>();
        Range page;
        do {
            String start = keys.isEmpty() ? directory : keys.get(keys.size() - 1) + "\0";
            page = access(
                    "range", Map.of("key", bytes(start), "range_end", bytes(end), "keys_only", true, "limit", PAGE));
            keys.addAll(page.entries()
                    .map(entry -> new String(Base64.getDecoder().decode(entry.key()), StandardCharsets.UTF_8))
                    .toList());
        } while (page.more());
        return keys;
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        return access("range", Map.of("key", bytes(key)))
                .entries()
                .findFirst()
                .map(entry -> Base64.getDecoder().decode(Objects.requireNonNullElse(entry.value(), "")));
    }

    @Override
    public void put(String key, byte[] value) throws IOException {
        access("put", Map.of("key", bytes(key), "value", value));
    }

    @Override
    public void delete(String key) throws IOException {
        access("deleterange", Map.of("key", bytes(key)));
    }

    private Range access(String action, Map<String, Object> request) throws IOException {
        return client.post("/v3/kv/" + action, request, Range.class, NodeHttpClient.TIMEOUT);
    }

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private <T> T query(String path, Class<T> type) throws IOException {
        return client.post(path, Map.of(), type, NodeHttpClient.PROBE_TIMEOUT);
    }

    private void changeMembers(String action, Map<String, Object> request) throws IOException {
        try {
            client.post("/v3/cluster/member/" + action, request, MemberList.class, NodeHttpClient.TIMEOUT);
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("unhealthy cluster")) { // see strict-reconfig-check
                throw new IOException(
                        "another etcd member is down or has just started; bring its node back or remove it", e);
            }
            throw e;
        }
    }
}
