package org.bowline.driver.process.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.content.Digest;
import org.bowline.base.supervisor.PreparedCommand;
import org.bowline.base.supervisor.ProcessSpec;
import org.bowline.base.supervisor.ProcessSpec.Stop;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.YamlAmplifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderYamlTest {
    private static final NodeContext CONTEXT = new NodeContext(Path.of("/files"), Path.of("/data"));
    private static final String FULL = """
            name: store
            version: 3.4
            description: Keeps things.
            lists:
              members:
                of: control-plane
                each: ${each.name}=http://${each.host}:2380
            control-plane:
              env: {TOKEN: "${cluster.secret}", SHARED: yes}
              files:
                etc/members: ${members}
              prepare: mkdir -p ${data}/db && echo $HOME $${HOME}
              start:
                run: [store, --name, "${node.id}", "--first=${first}"]
                env: {SHARED: no}
              health: {run: [ask, "${node.host}"], every: 2s, within: 3s, patience: 2m}
              stop: {signal: INT, within: 20s}
              admit: [store, add, "${peer.name}"]
              facts: {url: "http://${node.host}:2379"}
            worker:
              start: [proxy, "${control-plane.addresses}"]
              expel: {run: "forget ${peer.address}", within: 5s}
            """;

    private static Provider parse(String text) throws RefusedException {
        return ProviderYaml.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Assignment on(Assignment.Peer self) {
        return Nodes.assign(Optional.of(new Digest(Digest.PREFIX + "0".repeat(64))), self);
    }

    @Test
    void rejectsSmallFilesThatWouldFillTheHeap() throws RefusedException {
        String head = "name: x\nversion: 1\ndescription: &long " + "x".repeat(10_000) + "\n";
        String list = "lists: {all: {of: every-node, each: %s}}\n";
        for (String body : List.of(
                "every-node: {start: [" + "*long,".repeat(4000) + "]}",
                "every-node: {start: [" + "a,".repeat(100_000) + "]}",
                list.formatted("*long") + "every-node: {start: x}")) {
            assertThatThrownBy(() -> parse(head + body))
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.PROVIDER_INVALID));
        }
        Provider repeating = parse(head + list.formatted("x".repeat(1000)) + "every-node: {start: [echo, '"
                + "${all}".repeat(30_000) + "']}");

        assertThatThrownBy(() -> repeating.spec(on(Nodes.A), CONTEXT)).hasCauseInstanceOf(RefusedException.class);
    }

    @Test
    void amplifiedFilesStayWithinTheMemoryBudget() {
        Fuzz.amplify(
                yaml -> ProviderYaml.parse(yaml).spec(on(Nodes.A), CONTEXT).isPresent(),
                seed -> YamlAmplifier.amplify(seed, FULL, ProviderYaml.MAX_BYTES),
                32 << 20);
    }

    @Test
    void buildsTheProcessSpecOfAControlPlaneNode() throws Exception {
        Provider provider = parse(FULL);

        ProcessSpec spec = provider.spec(on(Nodes.B), CONTEXT).orElseThrow();

        assertThat(provider.title()).isEqualTo("store 3.4");
        assertThat(spec.start().words()).containsExactly("store", "--name", "b".repeat(26), "--first=false");
        assertThat(spec.start().environment()).isEqualTo(Map.of("TOKEN", Nodes.SECRET, "SHARED", "no"));
        assertThat(spec.texts())
                .isEqualTo(Map.of("etc/members", "edge-a=http://10.0.0.1:2380,edge-b=http://[fd00::2]:2380"));
        assertThat(spec.health().orElseThrow().command().within()).isEqualTo(Duration.ofSeconds(3));
        assertThat(spec.health().orElseThrow().patience()).isEqualTo(Duration.ofMinutes(2));
        assertThat(spec.stop()).isEqualTo(new Stop("INT", Duration.ofSeconds(20), false));
        assertThat(spec.facts()).isEqualTo(Map.of("url", "http://[fd00::2]:2379"));
    }

    /** Prevents shell injection, for example through a host named {@code $(reboot)}. */
    @Test
    void shellCommandsReceiveValuesThroughTheEnvironment() throws Exception {
        PreparedCommand prepare =
                parse(FULL).spec(on(Nodes.A), CONTEXT).orElseThrow().prepare().orElseThrow();

        assertThat(prepare.words())
                .containsExactly("/bin/sh", "-c", "mkdir -p ${BOWLINE_DATA}/db && echo $HOME ${HOME}");
        assertThat(prepare.environment()).containsEntry("BOWLINE_DATA", "/data");
    }

    @Test
    void admitAndExpelCommandsComeFromThePeersRole() throws Exception {
        Provider provider = parse(FULL);

        assertThat(provider.admission(on(Nodes.A), Nodes.B, CONTEXT)
                        .orElseThrow()
                        .words())
                .isEqualTo(List.of("store", "add", "edge-b"));
        assertThat(provider.admission(on(Nodes.A), Nodes.C, CONTEXT)).isEmpty();
        assertThat(provider.expulsion(on(Nodes.A), Nodes.C, CONTEXT).orElseThrow())
                .satisfies(command -> {
                    assertThat(command.within()).isEqualTo(Duration.ofSeconds(5));
                    assertThat(command.environment()).isEqualTo(Map.of("BOWLINE_PEER_ADDRESS", "10.0.0.3"));
                });
    }

    @Test
    void theEveryNodeSectionAppliesToAllRoles() throws Exception {
        Provider provider = parse("name: x\nversion: 1\nevery-node:\n  start: run ${node.role}\n");

        assertThat(provider.spec(on(Nodes.C), CONTEXT).orElseThrow().start().environment())
                .isEqualTo(Map.of("BOWLINE_NODE_ROLE", "worker"));
    }

    @Test
    void theExampleInTheDocumentationIsValid() throws Exception {
        String text = Files.readString(Path.of("../../docs/providers.md"));
        int begin = text.indexOf("name: files\n");

        assertThat(parse(text.substring(begin, text.indexOf("```", begin))).title())
                .isEqualTo("files 1.0.0");
    }

    @Test
    void everyVariableHasAValue() throws Exception {
        Provider provider = parse(FULL);
        TemplateVariables values = new TemplateVariables(on(Nodes.A), Optional.of(Nodes.B), CONTEXT, provider.lists());

        assertThat(TemplateVariables.names(true, Set.of()))
                .hasSize(19)
                .allSatisfy(name -> assertThat(values.value(name)).isNotBlank());
    }

    /** A {@code name} line and a {@code version} line are prepended to each case. */
    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
                    every-node: {strat: x} ~ line 3: every-node: start is missing
                    every-node:\\n  start: x\\n  strat: x ~ line 5: every-node: unknown key strat; valid keys are env, files, backup
                    every-node: {start: } ~ line 3: start has no value
                    every-node:\\n  start: x\\n  start: y ~ line 5: start is defined twice
                    every-node:\\n  start: [x, "${nod.name}"] ~ line 4: unknown variable nod.name; available variables: cluster.id
                    every-node:\\n  start: |\\n    cd\\n    x ${HOME} ~ line 6: unknown variable HOME
                    every-node:\\n  start: x ${node.name ~ line 4: ${node.name has no closing brace
                    every-node:\\n  start: x ${peer.name} ~ line 4: unknown variable peer.name
                    every-node:\\n  start: [x, "${cluster.secret}"] ~ line 4: command arguments are visible
                    every-node:\\n  start: x ${cluster.secret} ~ line 4: command arguments are visible
                    every-node: {start: x, facts: {a: "${cluster.secret}"}} ~ line 3: unknown variable cluster.secret
                    every-node: {start: []} ~ line 3: start: expected a shell command or a list
                    every-node: {start: {run: {a: b}}} ~ line 3: start: expected a shell command or a list
                    every-node: {start: {run: x, within: 5s}} ~ line 3: start: unknown key within; valid keys are run, env
                    every-node: {start: x, health: {run: x, every: 5}} ~ line 3: every: expected a duration
                    every-node: {start: x, health: {run: x, within: 2m}} ~ line 3: within: expected a duration such as 10s or 2m, up to 60s
                    every-node: {start: x, stop: {signal: KILL}} ~ line 3: signal: expected one of TERM|INT
                    every-node: {start: x, files: {../a: b}} ~ line 3: files: invalid name: ../a
                    every-node: {start: x, credentials: {key: ../host.key}} ~ line 3: key: expected a file under
                    every-node: {start: x, env: {A-B: b}} ~ line 3: env: invalid name: A-B
                    every-node: {start: x, env: {BOWLINE_PROCESS: b}} ~ line 3: env: invalid name: BOWLINE_PROCESS
                    every-node: {start: x, facts: [a]} ~ line 3: facts: expected lines of the form key: value
                    every-node: {start: x}\\nworker: {start: x} ~ line 4: worker: cannot be combined with every-node
                    lists: {first: {of: worker, each: x}} ~ line 3: lists: invalid name: first
                    lists: {process: {of: worker, each: x}} ~ line 3: lists: invalid name: process
                    lists: {a: {of: workers, each: x}} ~ line 3: of: expected one of every-node|control-plane|worker
                    lists: {a: {of: worker, each: "${node.name}"}} ~ line 3: unknown variable node.name; available variables: each.
                    needs: {ports: {tcp: 80}} ~ line 3: ports: expected a single value
                    needs:\\n  ports:\\n  - 80\\n  - 65536 ~ line 6: ports: expected a port such as 80 or 53/udp
                    needs: {programs: [../sh]} ~ line 3: programs: expected the name of a program
                    every-node: {start: x, needs: {host: [gpu]}} ~ line 3: host: expected root, or
                    upgrade: {to: [2]} ~ line 3: upgrade: unknown key to; valid keys are from, warning
                    description: none ~ line 1: provider.yaml: every-node is missing
                    every-node: {start: [x, ${node.name}]} ~ line 3: invalid YAML: expected ',' or ']', but got {; inside
                    every-node: [ ~ line 4: invalid YAML
                    every-node: !!java.net.URL {start: x} ~ line 3: invalid YAML: Global tag is not allowed
                    every-node: &a {start: x, env: *a} ~ invalid YAML
                    - a ~ line 3: invalid YAML
                    """)
    void reportsAnErrorWithItsLineNumber(String lines, String expected) {
        String text = "name: x\nversion: 1\n" + lines.replace("\\n", "\n") + "\n";

        assertThatThrownBy(() -> parse(text)).isInstanceOfSatisfying(RefusedException.class, e -> {
            assertThat(e.refusal()).isEqualTo(Refusal.PROVIDER_INVALID);
            assertThat(e.detail()).contains(expected);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "'', empty",
        "'version: 1', line 1: provider.yaml: name is missing",
        "'name: X', 'line 1: name: expected lower-case letters'",
        "'just text', 'line 1: provider.yaml: expected lines of the form key: value'"
    })
    void reportsAMissingOrInvalidHeader(String text, String expected) {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining(expected);
    }
}
