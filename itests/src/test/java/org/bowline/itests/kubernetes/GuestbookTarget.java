package org.bowline.itests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.itests.kubernetes.SiteOperator.APPLICATION;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.bowline.api.operation.Operation;
import org.bowline.itests.Agent;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Site;
import org.bowline.itests.release.Releases;
import org.bowline.itests.release.Rollouts;
import org.bowline.spi.rest.ApiJson;
import org.bowline.testkit.safety.Choices;
import org.bowline.testkit.safety.DataHistory;
import org.bowline.testkit.safety.SafetyAction;
import org.bowline.testkit.safety.SafetyTarget;
import tools.jackson.databind.JsonNode;

/** The example application on packaged agents. Its PostgreSQL is written through the virtual IP and the web server. */
final class GuestbookTarget implements SafetyTarget {
    private static final String VOLUMES = "/volumes/guestbook";
    private static final String CLAIM = GuestbookDatabase.CLAIM;
    private static final String CLAIM_NAME = CLAIM.split("/")[1];
    private static final List<String> FEATURES = List.of(
            "bowline-driver-kubernetes",
            "bowline-applications",
            "bowline-volumes",
            "bowline-ingress",
            "bowline-network-policy");

    private final KubernetesSite site;
    private final Releases releases;
    private final HostFaults hosts;
    private final SiteOperator operator;
    private final HttpClient client = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(Duration.ofSeconds(2))
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    private final List<String> etcdBackups = new ArrayList<>();
    private final Path key;
    private Agent alone; // has already waited for the others in this round
    private int serial = 1; // makes names, values and versions unique

    GuestbookTarget(KubernetesSite site, Releases releases) throws IOException {
        this.site = site;
        this.releases = releases;
        hosts = new HostFaults(site);
        operator = new SiteOperator(site, hosts);
        key = site.lab().directory().resolve("site.key");
        ExternalProgram.run("age-keygen", "-o", key.toString());
        operator.shell(
                operator.leader(), "setting:set bowline.backup -y --no-wait publicKeys=$(age-keygen -y " + key + ")");
        operator.shell(operator.leader(), "setting:set bowline.snapshots -y --no-wait intervalMinutes=1");
    }

    @Override
    public void perform(SafetyAction action, RandomGenerator random, DataHistory history) throws IOException {
        Choices choices = new Choices(random, history);
        switch (action) {
            case POWER_CUT_ONE -> hosts.powerOff(choices.pick(hosts.poweredOn(), Agent::name));
            case POWER_CUT_TWO -> hosts.powerOffExcept(List.of(choices.pick(hosts.poweredOn(), Agent::name)));
            case POWER_CUT_ALL -> {
                hosts.powerOffExcept(List.of());
                hosts.startAll();
            }
            case PARTITION -> hosts.isolate(pickVictim(choices, hosts.connected()));
            case KILL_AGENT -> site.killAgent(pickVictim(choices, hosts.responding()));
            case FULL_DISK -> hosts.fillDisk(choices.pick(hosts.fillable(), Agent::name));
            case CORRUPT_CHUNKS -> hosts.corruptChunks(choices.pick(hosts.poweredOn(), Agent::name));
            case SNAPSHOT -> operator.rest().post(VOLUMES + "/snapshots", Map.of());
            case RESTORE -> {
                String name = choices.pick(availableSnapshots().stream()
                        .map(row -> row.path("name").asString())
                        .toList());
                confirmLoss(VOLUMES + "/restore", Map.of("snapshot", name), history);
            }
            case MOVE -> operator.confirm("POST", VOLUMES + "/move", Map.of());
            case RESET -> reset(history);
            case ERASE_REPLACED -> eraseReplaced();
            case UPGRADE -> upgrade();
            case ROLLBACK -> rollBack(history);
            case UNINSTALL -> operator.confirm("POST", APPLICATION + "/uninstall", Map.of());
            case REMOVE_NODE -> removeNode(choices);
            case RENAME_HOST ->
                SiteOperator.accepted(choices.pick(hosts.responding(), Agent::name)
                        .rest()
                        .change("/config/bowline.host", "*", Map.of("values", Map.of("name", "gate-" + ++serial))));
            case TAKEOVER -> continueAlone(choices, "/leader/takeover", Map.of());
            case QUORUM_RECOVERY -> continueAlone(choices, SiteOperator.RECOVER, Map.of("confirm", "edge"));
            case ETCD_RESTORE -> restoreEtcd(choices);
            case HOT_UPDATE -> update();
            case DELETE_CLUSTER -> {
                operator.prefer(operator.leader());
                operator.confirm("DELETE", "/cluster", Map.of());
            }
            case SITE_RESTORE -> restoreSite(history);
            case ROTATE_KEYS -> operator.confirm("POST", "/cluster/rotate-keys", Map.of());
            case CORRUPT_ETCD -> hosts.corruptEtcd(choices.pick(hosts.poweredOn(), Agent::name));
            case FULL_ETCD -> hosts.raiseEtcdAlarm(choices.pick(hosts.connected(), Agent::name));
            case BLOCK_PODS -> hosts.blockPods(pickVictim(choices, hosts.connected()));
            case KILL_KUBELET -> {
                Agent victim = pickVictim(choices, hosts.responding());
                site.killAgent(victim);
                site.on(victim, "pkill -KILL -x kubelet");
            }
        }
    }

    /** The scheduler places the database, so no seed can select its host. */
    private Agent pickVictim(Choices choices, List<Agent> candidates) throws IOException {
        if (!Boolean.getBoolean("safety.hitDatabase")) {
            return choices.pick(candidates, Agent::name);
        }
        List<String> writers = writers();
        return choices.pick(
                candidates.stream()
                        .filter(host -> writers.contains(host.name()))
                        .toList(),
                Agent::name);
    }

    private void confirmLoss(String path, Object body, DataHistory history) throws IOException {
        String volume = currentVolume();
        operator.confirm("POST", path, body, plan -> history.confirm(plan, volume));
    }

    private void reset(DataHistory history) throws IOException {
        String volume = currentVolume();
        operator.confirm("POST", VOLUMES + "/reset", Map.of("claim", CLAIM_NAME), plan -> history.confirmReset(volume));
    }

    private String currentVolume() throws IOException {
        return operator.rest().get("/volumes").at("/items/0/volume").asString();
    }

    private void eraseReplaced() throws IOException {
        for (JsonNode volume : operator.rest().get("/volumes").path("items")) {
            if (volume.path("state").asString().equals("replaced") && volume.hasNonNull("newest")) {
                operator.confirm(
                        "DELETE", VOLUMES + "/volumes/" + volume.path("volume").asString(), Map.of("confirm", CLAIM));
            }
        }
    }

    private JsonNode upgrade() throws IOException {
        return operator.confirm(
                "POST",
                APPLICATION + "/upgrade",
                Map.of("source", "guestbook", "values", "title: Book " + ++serial, "timeoutSeconds", 120));
    }

    private void rollBack(DataHistory history) throws IOException {
        Map<String, ?> request = Map.of("withData", true, "timeoutSeconds", 120);
        try {
            confirmLoss(APPLICATION + "/rollback", request, history);
        } catch (IOException e) {
            if (hosts.responding().size() < SiteOperator.NODES || !hosts.haveSpace()) {
                throw e;
            }
            history.log("  upgrading first, because of " + e.getMessage());
            operator.await(upgrade().path("operation"));
            confirmLoss(APPLICATION + "/rollback", request, history);
        }
    }

    private void removeNode(Choices choices) throws IOException {
        Agent leader = operator.leader();
        List<JsonNode> others = leader.rest()
                .get("/hosts")
                .path("items")
                .valueStream()
                .filter(row -> !row.path("self").asBoolean())
                .toList();
        operator.prefer(leader);
        JsonNode node = choices.pick(others, row -> row.path("name").asString());
        operator.confirm("DELETE", "/cluster/nodes/" + node.path("id").asString(), Map.of());
    }

    private void continueAlone(Choices choices, String path, Object body) throws IOException {
        Agent survivor = choices.pick(hosts.responding(), Agent::name);
        if (hosts.poweredOn().size() > 1 || survivor != alone) {
            hosts.powerOffExcept(List.of(survivor));
            alone = survivor;
            Site.await(
                    "the other hosts count as lost", Duration.ofSeconds(90), () -> SiteOperator.allows(survivor, path));
        }
        operator.confirm("POST", path, body);
        operator.prefer(survivor);
    }

    private void restoreEtcd(Choices choices) throws IOException {
        List<String> names = operator.rest().get("/backups/etcd").findValuesAsString("name");
        String backup =
                choices.pickEarlier(etcdBackups.stream().filter(names::contains).toList());
        operator.restoreEtcd(backup);
    }

    private void update() throws IOException {
        Rollouts rollouts = new Rollouts(operator.leader(), Site.TIMEOUT);
        serial++;
        rollouts.start(rollouts.upload(releases.next(FEATURES, "0.1." + serial, serial)));
    }

    private void restoreSite(DataHistory history) throws IOException {
        Path backup = site.lab().directory().resolve("site.age");
        Files.deleteIfExists(backup);
        Instant start = Instant.now();
        operator.shell(operator.leader(), "backup:create -o " + backup);
        history.confirmSiteRestore(start);
        try {
            hosts.destroyAll();
            Agent fresh = hosts.addHost();
            operator.prefer(fresh);
            operator.shell(fresh, "backup:restore -y %s --key %s".formatted(backup, key));
            KubernetesScenario.eventually(() -> assertThat(operations())
                    .filteredOn(operation -> operation.kind().equals("site-restore"))
                    .singleElement()
                    .returns(Operation.Status.COMPLETED, Operation::status));
        } catch (IOException e) {
            throw new UncheckedIOException("The backup cannot be restored: " + e.getMessage(), e);
        }
    }

    @Override
    public void repair() throws IOException {
        alone = null;
        operator.repair();
    }

    @Override
    public void checkpoint() throws IOException {
        for (Agent host : hosts.all()) {
            etcdBackups.add(
                    host.rest().post("/backups/etcd", Map.of()).path("name").asString());
        }
        if (availableSnapshots().isEmpty()) {
            operator.await(
                    operator.rest().post(VOLUMES + "/snapshots", Map.of()).path("operation"));
        }
    }

    @Override
    public void write(long row) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + site.virtualIp() + ":8080/cgi-bin/entries"))
                .timeout(Duration.ofSeconds(5))
                .POST(HttpRequest.BodyPublishers.ofString(Long.toString(row)))
                .build();
        try { // the request's own timeout does not cover a power cut during the response
            int status = client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                    .orTimeout(6, TimeUnit.SECONDS)
                    .join()
                    .statusCode();
            if (status != 200) {
                throw new IOException("HTTP status " + status);
            }
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    @Override
    public Set<Long> read() throws IOException {
        String rows = operator.shell(
                operator.leader(),
                "kubectl exec -n guestbook deployment/guestbook-web -- psql -XAtc 'SELECT message FROM entries'");
        return rows.lines().map(Long::valueOf).collect(Collectors.toSet());
    }

    @Override
    public List<Operation> operations() throws IOException {
        if (hosts.responding().isEmpty()) {
            return List.of();
        }
        return List.of(
                ApiJson.MAPPER.treeToValue(operator.rest().get("/operations").required("items"), Operation[].class));
    }

    @Override
    public boolean reportsHealthy() throws IOException {
        for (Agent host : hosts.responding()) {
            JsonNode status = host.rest()
                    .send("GET", APPLICATION, HttpRequest.BodyPublishers.noBody())
                    .body();
            if (status.path("health").asString().equals("healthy")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<String> writers() throws IOException {
        List<String> writers = new ArrayList<>();
        for (Agent host : hosts.connected()) { // each server has one checkpointer
            site.on(host, "ps -e -o args=")
                    .lines()
                    .filter(line -> line.startsWith("postgres: checkpointer"))
                    .forEach(line -> writers.add(host.name()));
        }
        return writers;
    }

    @Override
    public List<String> frozen() throws IOException {
        List<String> frozen = new ArrayList<>();
        for (Agent host : hosts.poweredOn()) {
            if (!site.on(host, "if " + SnapshotsLongIT.FROZEN + "; then echo frozen; fi")
                    .isEmpty()) {
                frozen.add(host.name());
            }
        }
        return frozen;
    }

    @Override
    public List<Listed> snapshots() throws IOException {
        return operator.rest()
                .get("/volumes/snapshots")
                .path("items")
                .valueStream()
                .map(row -> new Listed(
                        row.path("volume").asString(),
                        row.path("name").asString(),
                        row.path("copies").size()))
                .toList();
    }

    private List<JsonNode> availableSnapshots() throws IOException {
        return operator.rest()
                .get("/volumes/snapshots")
                .path("items")
                .valueStream()
                .filter(row -> !row.path("copies").isEmpty())
                .toList();
    }

    @Override
    public void readCopies() throws IOException {
        for (Agent host : hosts.all()) {
            JsonNode name = SiteOperator.self(host).path("name");
            for (JsonNode snapshot : availableSnapshots()) {
                if (snapshot.path("copies").valueStream().anyMatch(name::equals)) {
                    readCopy(
                            host,
                            "/snapshot-files/" + CLAIM + "/"
                                    + snapshot.path("name").asString());
                }
            }
        }
    }

    /** Listing the root reads the whole tree, but none of the files' data. */
    private static void readCopy(Agent holder, String path) throws IOException {
        if (holder.rest().get(path).findValuesAsString("name").contains("postgresql")) {
            try (InputStream file = holder.rest().open(path + "/content?path=postgresql/global/pg_control")) {
                assertThat(file.readAllBytes()).hasSize(8192);
            }
        }
    }
}
