package org.bowline.itests.netns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bowline.itests.Agent;
import org.bowline.itests.ClusterCalls;
import org.bowline.itests.ExternalProgram;
import org.bowline.itests.Shell;
import org.bowline.itests.Site;
import org.bowline.testkit.TestImages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A script deploys, upgrades and deletes a manifest with real podman, while agents and containers are being killed. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainersNetnsIT {
    private static final String HOSTS = " --control-plane alpha --worker beta,gamma";
    private static final String WAIT = " -y --wait 240";

    /** Additions to the example: an init container, a Service on another node, and a container that floods its log. */
    private static final String MORE = """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: db}
            spec:
              template:
                metadata: {labels: {app: db}}
                spec:
                  nodeName: beta
                  terminationGracePeriodSeconds: 0
                  volumes: [{name: www, emptyDir: {}}]
                  initContainers:
                    - name: fill
                      image: example.org/hello:1
                      command: [/bin/busybox, sh, -c, 'echo "$(TEXT)" >/www/index.html']
                      env: [{name: TEXT, value: "rows\\nof db"}]
                      volumeMounts: [{name: www, mountPath: /www}]
                  containers:
                    - name: db
                      image: example.org/hello:1
                      command: [/bin/busybox, httpd, -f, -p, '8000', -h, /www]
                      securityContext: {runAsUser: 1000, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
                      resources: {limits: {memory: 32Mi, cpu: 500m}}
                      livenessProbe: {exec: {command: [/bin/busybox, test, -e, /www/index.html]}, periodSeconds: 3, failureThreshold: 1}
                      volumeMounts: [{name: www, mountPath: /www}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: db}
            spec: {selector: {app: db}, ports: [{port: 5432, targetPort: 8000}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: job}
            spec:
              restartPolicy: OnFailure
              hostNetwork: true
              nodeSelector: {kubernetes.io/hostname: gamma}
              containers:
                - name: ask
                  image: example.org/hello:1
                  command: [/bin/busybox, sh, -c]
                  args: ['/bin/busybox seq -w 100000000 100400000; until /bin/busybox wget -qO- db:5432; do /bin/busybox sleep 1; done']
            """;

    @TempDir
    private static Path files;

    @AutoClose
    private static ContainerSite site;

    private static Agent alpha;
    private static Agent beta;
    private static Agent gamma;

    @BeforeAll
    static void start() throws Exception {
        site = new ContainerSite("containers", "");
        alpha = site.agents().get(0);
        beta = site.agents().get(1);
        gamma = site.agents().get(2);
        Site.link(beta, Site.token(alpha), Site.TIMEOUT);
        Site.link(gamma, Site.token(alpha), Site.TIMEOUT);
        run(0, "content:add " + site.example(1, "tar"));
        run(0, "content:add " + site.example(2, "tar"));
    }

    /** Runs a command and returns its standard output and standard error. */
    private static String run(int exitCode, String line) throws Exception {
        Shell.Outcome outcome = Shell.run(alpha, "", line.split(" "));
        String printed = outcome.output() + outcome.errors();
        assertThat(outcome.exitCode())
                .as("exit code of %s, which printed:%n%s", line, printed)
                .isEqualTo(exitCode);
        return printed;
    }

    /** Uploads a file, and waits until all running hosts have it. */
    private static void add(String name, byte[] bytes) throws Exception {
        alpha.rest().upload(Files.write(files.resolve(name), bytes), name);
        Site.await("all hosts Synced", Site.TIMEOUT, () -> {
            int held = alpha.rest().get("/content").path("items").size();
            for (Agent agent : site.agents().stream().filter(Agent::alive).toList()) {
                if (agent.rest().get("/content").path("items").size() < held
                        || !Site.synced(Site.row(agent, agent.name()))
                        || !Site.synced(Site.row(alpha, agent.name()))) {
                    return false;
                }
            }
            return true;
        });
    }

    private static void addManifest(String name, int version, UnaryOperator<String> change) throws Exception {
        add(
                name,
                change.apply(Files.readString(site.example(version, "yaml")) + MORE)
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static String page(Agent agent) throws IOException {
        return ExternalProgram.run(
                "curl", "-fsS", "--noproxy", "*", "http://" + agent.files().ip() + ":8080/");
    }

    private static JsonNode node(Agent agent) throws IOException {
        return ClusterCalls.current(alpha).path("nodes").get(site.agents().indexOf(agent));
    }

    private static void awaitNode(Agent agent, String field, String text) throws IOException {
        Site.await(
                agent.name() + " shows " + text,
                Duration.ofMinutes(2),
                () -> node(agent).at(field).asText().contains(text));
    }

    /** Inspects a running container. */
    private static String id(Agent agent, String container) throws IOException {
        return site.podman(agent, "ps", "-q", "--filter", "name=_" + container + "$");
    }

    @Test
    @Order(1)
    void thePlanListsEveryBlockingProblem() throws Exception {
        TestImages other = new TestImages();
        other.list("example.org/other:1", other.image("s390x", TestImages.layer(100, 1)));
        add("other.tar", other.tar());
        addManifest("wrong.yaml", 1, text -> text.replace("readinessProbe", "readynessProbe"));
        addManifest(
                "unfit.yaml",
                7,
                text -> text.replace("example.org/hello:1", "example.org/other:1")
                        .replace("port: 5432", "port: 5080"));

        assertThat(run(5, "cluster:create site -y --provider wrong.yaml" + HOSTS))
                .contains("Line 23: readynessProbe is not supported in containers");
        assertThat(run(5, "cluster:create site -y --provider unfit.yaml" + HOSTS))
                .contains("Missing: An image is missing: Line 15: No uploaded archive contains example.org/hello:7")
                .containsPattern("gamma: An image is missing: Line \\d+: example.org/other:1 is built for linux/s390x")
                .containsPattern("beta: A port is already in use: Line \\d+: 5080/tcp cannot be opened");
        assertThat(ClusterCalls.current(alpha).isNull()).isTrue();
    }

    @Test
    @Order(2)
    void theWorkloadStartsOnTheChosenHostsEvenIfOneIsKilled() throws Exception {
        addManifest("one.yaml", 1, text -> text);

        assertThat(run(0, "cluster:create site -y --provider one.yaml" + HOSTS)).contains("Pods: hello, db");
        Site.await(
                "beta has started the workload",
                Site.TIMEOUT,
                () -> !site.podman(beta, "pod", "ps", "-q").isEmpty());
        beta.kill();
        beta.start().awaitReady();

        run(0, "cluster:status --wait 240");
        assertThat(page(beta)).contains("version 1 on beta");
        assertThat(node(beta).at("/facts/hello").asText())
                .isEqualTo("running, http://" + beta.files().ip() + ":8080/");
        awaitNode(gamma, "/facts/job", "completed");
        assertThat(run(0, "cluster:logs gamma -n 1000")).contains("job/ask rows\n", "job/ask of db\n");
        try (Stream<Path> all = Files.walk(gamma.base().resolve("data/containers"))) {
            assertThat(all.filter(file -> file.endsWith("job_ask.log"))
                            .map(file -> file.toFile().length()))
                    .as("the retained part of a 20 MiB log")
                    .singleElement()
                    .matches(size -> size <= 10 << 20);
        }
    }

    @Test
    @Order(3)
    void killedOrUnhealthyContainersAreRestarted() throws Exception {
        String pids = site.podman(gamma, "inspect", "-f", "{{.State.ConmonPid}} {{.State.Pid}}", id(gamma, "web"));
        ExternalProgram.run("sh", "-c", "kill -9 " + pids);
        site.podman(beta, "exec", "--user=0", id(beta, "db"), "/bin/busybox", "chmod", "0", "/www");
        site.podman(alpha, "pod", "stop", "--all"); // simulates the state after a reboot

        awaitNode(beta, "/reason", "db/db ended with exit code 1: httpd: can't change directory");
        assertThat(beta.base().resolve("log/bowline.log"))
                .content()
                .contains("db/db was stopped, because its liveness probe fails");
        awaitNode(gamma, "/facts/hello", "running, 1 restart");
        TestImages other = new TestImages();
        other.list("example.org/hello:1", other.image("amd64", TestImages.layer(100, 2)));
        add("takes-the-tag.tar", other.tar());
        run(0, "cluster:restart beta" + WAIT); // must use the pinned image, not the newest one with its tag
        run(0, "content:remove takes-the-tag.tar -y");

        assertThat(node(beta).at("/facts/db").asText()).isEqualTo("running, 5432/tcp");
        for (Agent agent : site.agents()) {
            assertThat(page(agent).lines()).as("the starts on " + agent.name()).hasSizeGreaterThan(1);
        }
    }

    @Test
    @Order(4)
    void aBadVersionStopsAtTheFirstNodeAndIsRolledBack() throws Exception {
        String untouched = id(beta, "web");
        assertThat(Shell.run(beta, "", "bundle:restart", "org.bowline.driver.container")
                        .exitCode())
                .as("as in an update")
                .isZero();
        addManifest("bad.yaml", 2, text -> text.replace("trap exit TERM", "echo out of order; exit 3"));

        assertThat(run(5, "cluster:upgrade hello-2.tar -y")).contains("by the containers driver");
        assertThat(run(9, "cluster:upgrade bad.yaml" + WAIT))
                .contains("hello/web ended with exit code 3: out of order");
        assertThat(run(5, "content:remove one.yaml -y")).contains("cluster site");
        assertThat(run(5, "content:remove hello-1.tar -y")).contains("example.org/hello:1", "cluster site");
        run(0, "cluster:rollback" + WAIT);

        assertThat(page(alpha)).endsWith("version 1 on alpha</p>\n");
        assertThat(id(beta, "web")).isEqualTo(untouched);
    }

    @Test
    @Order(5)
    void anUpgradeKeepsTheDataAndReachesHostsThatWereOffline() throws Exception {
        gamma.stop();
        assertThat(site.podman(gamma, "ps", "-aq")).isEmpty();
        awaitNode(gamma, "/state", "away");
        addManifest("two.yaml", 2, text -> text);
        String unchanged = id(beta, "db");

        assertThat(run(0, "cluster:upgrade two.yaml -y --workers-first")).contains("when it reconnects");
        beta.kill();
        gamma.start();
        beta.start().awaitReady();
        gamma.awaitReady();

        Site.await(
                "no node is outdated",
                Site.TIMEOUT,
                () -> node(gamma).path("outdated").isNull());
        run(0, "cluster:status --wait 240");
        for (Agent agent : site.agents()) {
            assertThat(page(agent)).contains("version 1").endsWith("version 2 on " + agent.name() + "</p>\n");
        }
        assertThat(id(beta, "db")).isEqualTo(unchanged);
        assertThat(site.podman(alpha, "images", "-n")).containsOnlyOnce("example.org/hello");
    }

    @Test
    @Order(6)
    void deleteRemovesAllContainersEvenIfAHostIsKilled() throws Exception {
        run(0, "cluster:delete -y");
        beta.kill();
        beta.start().awaitReady();

        for (Agent agent : site.agents()) {
            ClusterCalls.awaitReady(alpha, agent);
            assertThat(site.podman(agent, "ps", "-aq")).isEmpty();
            assertThat(site.podman(agent, "images", "-n")).doesNotContain("hello");
            assertThat(agent.base().resolve("data/containers/clusters")).doesNotExist();
        }
    }
}
