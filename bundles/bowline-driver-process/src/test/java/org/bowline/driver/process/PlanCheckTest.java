package org.bowline.driver.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.driver.process.provider.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanCheckTest {
    private static final Peer SELF = new Peer(Nodes.A.host(), "edge", "127.0.0.1", NodeRole.CONTROL_PLANE, 0);

    @TempDir
    Path data;

    private Machine machine;

    @BeforeEach
    void open() throws IOException {
        machine = new Machine(data);
    }

    @AfterEach
    void close() throws IOException {
        machine.close();
    }

    private Assignment provider(String version, String more) {
        return machine.provider(
                "name: x\nversion: %s\nevery-node: {start: exec sleep 1000}\n%s".formatted(version, more));
    }

    private Preflight check(Assignment next, Assignment... old) throws IOException {
        Optional<Digest> replaces = Stream.of(old).findFirst().flatMap(Assignment::content);
        return machine.driver.check(
                new Placement(next.content().orElseThrow(), Map.of(), replaces, SELF, List.of(SELF), Map.of(), false));
    }

    @Test
    void reportsAllUnmetRequirementsWithoutUnpacking() throws Exception {
        try (ServerSocket tcp = new ServerSocket(0);
                DatagramSocket udp = new DatagramSocket()) {
            Preflight found = check(
                    machine.provider("""
                    name: x
                    version: 1
                    needs: {host: [%s, linux/vax]}
                    control-plane:
                      needs: {programs: [sh, no-such-program], ports: [%d, %d/udp]}
                      start: x
                    worker: {needs: {programs: [only-for-workers]}, start: x}
                    """.formatted(Image.hostPlatform(), tcp.getLocalPort(), udp.getLocalPort())));

            assertThat(found.missing())
                    .extracting(reason -> reason.code() + ": " + reason.detail().split(" on 127")[0])
                    .containsExactly(
                            "host-unfit: The provider requires linux/vax, but this host is " + Image.hostPlatform(),
                            "host-unfit: The program no-such-program is not on the agent's PATH",
                            "port-taken: Port " + tcp.getLocalPort() + " cannot be opened",
                            "port-taken: Port " + udp.getLocalPort() + "/udp cannot be opened");
        }
        assertThat(machine.folder.resolve("providers")).doesNotExist();
    }

    @Test
    void portsOfTheRunningVersionAreNotReportedAsTaken() throws Exception {
        try (ServerSocket own = new ServerSocket(0);
                ServerSocket other = new ServerSocket(0)) {
            Assignment first = provider("1", "needs: {ports: [%d]}".formatted(own.getLocalPort()));
            Assignment second =
                    provider("2", "needs: {ports: [%d, %d]}".formatted(own.getLocalPort(), other.getLocalPort()));
            assertThat(check(second, provider("0", "")).missing())
                    .as("upgrade from a version that declares no ports")
                    .isEmpty();
            machine.running(first);

            assertThat(check(second, first).missing())
                    .singleElement()
                    .extracting(Reason::detail)
                    .asString()
                    .startsWith("Port " + other.getLocalPort());
            assertThat(check(first, provider("3", "needs: {ports: [1]}")).missing())
                    .as("rollback before this node was upgraded")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"1.9.4, true", "1.10.0, true", "1.10.2+k1, true", "1.8.9, false", "1.1.0, false"})
    void theHigherVersionsRuleAppliesToUpgradesAndRollbacks(String version, boolean allowed) throws Exception {
        Assignment lower = provider(version, "upgrade: {from: [0.1], warning: Of the lower one.}");
        Assignment higher = provider("1.10.2+k2", "upgrade: {from: [1.9, 1.10], warning: No way back.}");

        for (Preflight found : List.of(check(higher, lower), check(lower, higher))) {
            assertThat(found.missing())
                    .extracting(Reason::refusal)
                    .isEqualTo(allowed ? List.of() : List.of(Refusal.UPGRADE_REFUSED));
            assertThat(found.warnings()).containsExactly("No way back.");
        }
    }

    @Test
    void allowsTheSameVersionButNotAnotherProviderOrAPartialPrefixMatch() throws Exception {
        Assignment next = provider("2", "upgrade: {from: [1.1]}");
        Assignment other = machine.provider("name: y\nversion: 1.1\nworker: {start: x}");

        assertThat(check(next, provider("2", ""))).isEqualTo(Preflight.PASSED);
        assertThat(check(next, other).missing())
                .extracting(Reason::detail)
                .containsExactly("x 2 is not a version of y");
        assertThat(check(next, provider("1.10", "")).missing())
                .extracting(Reason::detail)
                .singleElement()
                .asString()
                .contains("x 1.10 and x 2")
                .endsWith("only from 1.1");
    }

    @Test
    void aMissingOldVersionCausesOnlyAWarning() throws Exception {
        Assignment removed = Nodes.assign(Optional.of(new Digest(Digest.PREFIX + "0".repeat(64))), SELF);

        Preflight found = check(provider("2", "upgrade: {from: [1]}"), removed);

        assertThat(found.missing()).isEmpty();
        assertThat(found.warnings()).singleElement().asString().contains("old version", "x 2");
    }
}
