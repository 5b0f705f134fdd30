package org.bowline.monitoring.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.monitoring.shell.AgentLogsCommand;
import org.bowline.monitoring.shell.SupportCommand;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiagnosticsTest {
    private static final Actor ANN = new Actor("ann", "rest");

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final List<Machine> machines = new ArrayList<>();

    @TempDir
    private Path folder;

    private Machine leader;
    private Machine beta;

    private final class Machine {
        final TestIdentity identity = new TestIdentity();
        final HostId id = identity.id();
        final MemoryAudit audit = new MemoryAudit(id);
        final LoopbackPeers peers;
        final MemoryGroup group;
        final Diagnostics diagnostics;

        Machine(String name) throws IOException {
            Path base = Files.createDirectory(folder.resolve(id.value()));
            Files.writeString(base.resolve("bowline.log"), "hello from " + name + "\n");
            Endpoint endpoint = network.reserve();
            MemoryTrust trust = new MemoryTrust();
            TestHost host = TestHost.linkable(name, base, endpoint);
            Member member = new Member(id, identity.key(), host.facts(), 0);
            peers = new LoopbackPeers(network.join(endpoint, identity, trust), trust);
            group = new MemoryGroup(world, member, trust);
            LocalDiagnostics local = new LocalDiagnostics(base, host, group, audit);
            peers.host(local);
            diagnostics = new Diagnostics(group, peers, new MemoryPresence(board, id, "boot"), audit, local);
            if (!machines.isEmpty()) {
                leader.group.commit(Commit.of(ANN, new Change.Admit(member)));
                group.follow(leader.group.invitation(id));
            }
            machines.add(this);
        }
    }

    @BeforeEach
    void link() throws IOException {
        leader = new Machine("alpha");
        beta = new Machine("beta");
    }

    @AfterEach
    void close() throws IOException {
        for (Machine machine : machines) {
            machine.peers.close();
        }
    }

    private Map<String, String> bundleOfAll() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        leader.diagnostics.write(Optional.empty(), bytes, ANN);
        return unzip(bytes.toByteArray());
    }

    private static Map<String, String> unzip(byte[] bytes) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String path =
                        entry.getName().replaceFirst("bowline-support/", "").replaceFirst("-\\w{26}/", "/");
                files.put(path, new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    private static ProtocolHandler answering(Object result) {
        return new ProtocolHandler() {
            @Override
            public String protocol() {
                return DiagProtocol.NAME;
            }

            @Override
            public void handle(Channel channel) throws IOException {
                Rpc.serve(channel, (client, request) -> result);
            }
        };
    }

    @Test
    void aLeaderReadsEveryLogAndAFollowerOnlyItsOwn() throws IOException {
        assertThat(leader.diagnostics.logs(beta.id, 9, "").lines()).containsExactly("hello from beta");
        assertThat(beta.diagnostics.logs(beta.id, 9, "").lines()).containsExactly("hello from beta");
        assertThatThrownBy(() -> beta.diagnostics.logs(leader.id, 9, "")).hasMessageContaining("Use the leader");
        assertThatThrownBy(() -> beta.diagnostics.plan(Optional.empty())).hasMessageContaining("Use the leader");
    }

    @Test
    void aCompromisedFollowerCannotReadOtherHosts() throws IOException {
        Machine gamma = new Machine("gamma");

        for (Machine asked : List.of(leader, gamma)) {
            Rpc rpc = DiagProtocol.client(beta.peers);
            assertThatThrownBy(() -> rpc.call(asked.id, DiagProtocol.Query.FILE, SupportFile.LOG, String.class))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aSupportBundleContainsAvailableFilesAndListsMissingOnes() throws IOException {
        board.reachable(new Machine("away").id, false);
        new Machine("dead").peers.close();

        Map<String, String> files = bundleOfAll();

        assertThat(files.get("beta/bowline.log")).isEqualTo("hello from beta\n");
        assertThat(files.get("alpha/group.json")).contains(beta.id.value());
        assertThat(files.get("beta/bowline.yaml")).isEqualTo("name: beta\n");
        assertThat(files.get("README.txt"))
                .contains(
                        "away is unreachable",
                        "dead did not respond",
                        "beta could not provide cluster.json: its module is not running");
        assertThat(leader.audit.events()).extracting(AuditEvent::action).containsExactly("support.bundle");
    }

    @Test
    void aCompromisedFollowerCannotInjectPathsOrControlCharacters() throws IOException {
        new Machine("../../etc").peers.host(answering("a\u001b[2Jb"));
        beta.peers.host(answering(List.of("not a text")));

        Map<String, String> files = bundleOfAll();

        assertThat(files.get("______etc/bowline.log")).isEqualTo("a[2Jb");
        assertThat(files.get("README.txt")).contains("beta did not respond: the peer's message cannot be parsed");
    }

    @Test
    void moduleFilesAreValidatedMaskedAndCut() throws IOException {
        String planWithout = leader.diagnostics.plan(Optional.empty()).privacy();
        leader.diagnostics.sources = List.of(
                sink -> {
                    sink.add("shop/web.log", "password=hunter2 ok");
                    sink.add("shop/web.log", "again");
                    sink.add("shop/../../escape", "");
                    sink.add("/etc/absolute", "");
                    sink.add("README.txt", "");
                    throw new IOException("no API, token=hunter2");
                },
                sink -> sink.add("wiki/big.log", "old" + " ".repeat(ModuleFiles.MAX_FILE_LENGTH - 3) + "new"));

        Map<String, String> files = bundleOfAll();

        assertThat(files.keySet())
                .filteredOn(path -> !path.matches("(alpha|beta)/.*"))
                .containsExactly("README.txt", "shop/web.log", "wiki/big.log");
        assertThat(files.get("shop/web.log")).isEqualTo("password=(hidden) ok");
        assertThat(files.get("wiki/big.log").replace(" ", "")).isEqualTo("(cut)\nnew");
        assertThat(files.get("README.txt"))
                .contains("shop/web.log", "escape", "absolute", "no API")
                .doesNotContain("hunter2");
        assertThat(leader.diagnostics.plan(Optional.empty()).privacy()).isNotEqualTo(planWithout);
    }

    @Test
    void moduleFilesBeyondTheLimitAreListedAsMissing() throws IOException {
        leader.diagnostics.sources = List.of(sink -> {
            for (int i = 1; i <= ModuleFiles.MAX_FILES + 1; i++) {
                sink.add("shop/" + i, "");
            }
        });

        Map<String, String> files = bundleOfAll();

        assertThat(files).containsKey("shop/1000").doesNotContainKey("shop/1001");
        assertThat(files.get("README.txt")).contains("shop/1001");
    }

    @Test
    void secretSlicesAreNotIncluded() throws IOException {
        leader.group.commit(
                Commit.of(ANN, leader.group.slice("shop-secrets", String.class).put("db", "hunter2")));

        assertThat(bundleOfAll().values()).noneMatch(text -> text.contains("hunter2"));
    }

    @Test
    void anArchiveThatCannotBeWrittenFails() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThatThrownBy(() -> leader.diagnostics.write(Optional.empty(), closed, ANN))
                .isInstanceOf(IOException.class);
        assertThat(leader.audit.events()).extracting(AuditEvent::outcome).containsExactly(AuditEvent.Outcome.FAILED);
    }

    private CommandRunner shell() {
        return new CommandRunner(
                List.of(AgentLogsCommand.class, SupportCommand.class),
                CommandRunner.pairingWith(beta.id, "beta"),
                leader.identity,
                leader.diagnostics);
    }

    @Test
    void theShellPrintsTheLogOfTheNamedHost() throws Exception {
        CommandRunner shell = shell();
        Files.writeString(folder.resolve(beta.id.value()).resolve("bowline.log"), "one\ntwo\nthree\n");

        assertThat(shell.run("diag:logs", "beta", "-n", "2").out()).isEqualTo("two\nthree\n");
        assertThat(shell.run("diag:logs").out()).isEqualTo("hello from alpha\n");
        assertThat(shell.run("diag:logs", "gamma").code()).isEqualTo(4);
        assertThat(shell.run("diag:logs", "-n", "1001").code()).isEqualTo(2);
    }

    @Test
    void theShellListsTheContentsAndAsksForConfirmation() throws Exception {
        CommandRunner shell = shell();
        Path file = folder.resolve("support.zip");
        board.reachable(beta.id, false);

        assertThat(shell.run("diag:support", "--all", "--dry-run").out())
                .contains("Hosts: alpha", "Not included: beta is unreachable", "bowline.log", "Private keys");
        assertThat(shell.run("diag:support", "-o", file.toString()).error()).contains("bowline.log", "-y");
        assertThat(file).doesNotExist();
    }

    @Test
    void theShellWritesAnIncompleteSupportBundleAndExitsWithNine() throws Exception {
        CommandRunner shell = shell();
        Path file = folder.resolve("support.zip");
        board.reachable(beta.id, false);

        CommandRunner.Result result = shell.run("diag:support", "--all", "-y", "-o", file.toString());

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.error()).contains("is incomplete: beta is unreachable");
        assertThat(unzip(Files.readAllBytes(file))).containsEntry("alpha/bowline.log", "hello from alpha\n");
        assertThat(shell.run("diag:support", "-y", "-o", file.toString()).error())
                .contains("exists");
    }

    @Test
    void standardOutputContainsOnlyTheArchive() throws Exception {
        beta.peers.host(answering("all there"));

        CommandRunner.Result result = shell().run("diag:support", "beta", "-y");

        assertThat(result.code()).isZero();
        assertThat(result.out()).startsWith("PK").endsWith("\0\0"); // a zip archive without a comment
    }
}
