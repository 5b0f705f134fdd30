package org.bowline.site.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.pairing.HostRow;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteDefinition.Hosts;
import org.bowline.site.file.SiteRefusals;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestRows;
import org.junit.jupiter.api.Test;

class NodeSelectionTest {
    private static final Hosts ALL = new Hosts(List.of(), 0, true);

    private final List<HostRow> hosts = new ArrayList<>(List.of(host("d"), host("c"), host("b"), host("a")));
    private final List<ClusterView.Node> nodes = new ArrayList<>();
    private Optional<SiteDefinition.SharedSetting> backup = Optional.empty();
    private List<String> backupDirectory = List.of();

    static HostRow host(String name) {
        HostRow.Cell healthy = new HostRow.Cell("healthy", 100, "", "");
        return new HostRow(
                new TestIdentity().id(),
                name,
                List.of(),
                0,
                false,
                Optional.empty(),
                HostRow.Status.READY,
                healthy,
                healthy,
                "",
                Optional.empty(),
                name.equals("d"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private NodeSelection select(Hosts controlPlane, Hosts workers) {
        var kubernetes = new SiteDefinition.Kubernetes("c", "", controlPlane, workers, Map.of());
        return NodeSelection.of(
                new SiteDefinition(List.of(), List.of(), Optional.of(kubernetes), List.of(), backup),
                hosts,
                nodes,
                backupDirectory);
    }

    private void backUpOn(String host, String... directory) {
        Map<String, List<String>> fields = Map.of("host", List.of(host), "directory", List.of(directory));
        backup = Optional.of(new SiteDefinition.SharedSetting(SiteDefinition.BACKUP, fields, Map.of()));
    }

    private List<String> names(NodeSelection selection, NodeRole role) {
        return selection.joining().stream()
                .filter(choice -> choice.role() == role)
                .flatMap(choice -> hosts.stream().filter(host -> host.id().equals(choice.host())))
                .map(HostRow::name)
                .toList();
    }

    @Test
    void thisHostComesFirstAndTheRemainingHostsBecomeWorkers() {
        NodeSelection selection = select(new Hosts(List.of(), 3, false), ALL);

        assertThat(names(selection, NodeRole.CONTROL_PLANE)).containsExactly("d", "a", "b");
        assertThat(names(selection, NodeRole.WORKER)).containsExactly("c");
    }

    @Test
    void theHostWithTheBackupDiskBecomesAControlPlaneNode() {
        backUpOn("c", "/mnt");

        NodeSelection selection = select(new Hosts(List.of(), 3, false), ALL);

        assertThat(names(selection, NodeRole.CONTROL_PLANE)).containsExactly("d", "c", "a");
        assertThat(selection.problems()).isEmpty();
    }

    @Test
    void backupsCannotBeScheduledOnAWorker() {
        Hosts one = new Hosts(List.of(), 1, false);
        backUpOn("c", "/mnt");
        assertThat(select(one, ALL).problems()).map(Reason::refusal).containsExactly(SiteRefusals.BACKUP_HOST);

        backUpOn("c"); // turns the schedule off
        assertThat(select(one, ALL).problems()).isEmpty();
    }

    @Test
    void aRunningScheduleCannotMoveToAWorker() {
        Hosts one = new Hosts(List.of(), 1, false);
        backup = Optional.of(
                new SiteDefinition.SharedSetting(SiteDefinition.BACKUP, Map.of("host", List.of("c")), Map.of()));
        assertThat(select(one, ALL).problems()).isEmpty();

        backupDirectory = List.of("/mnt");

        assertThat(select(one, ALL).problems()).map(Reason::refusal).containsExactly(SiteRefusals.BACKUP_HOST);
    }

    @Test
    void unreachableHostsDoNotCount() {
        hosts.replaceAll(host -> host.name().matches("[ab]") ? TestRows.withHealth(host, "unreachable", "") : host);

        assertThat(select(new Hosts(List.of(), 3, false), ALL).problems())
                .map(Reason::refusal)
                .containsExactly(SiteRefusals.TOO_FEW_HOSTS);
    }

    @Test
    void aNameMustMeanExactlyOneHost() {
        hosts.add(host("a"));

        assertThat(select(new Hosts(List.of("a", "b", "x"), 3, false), ALL).problems())
                .hasSize(2);
    }

    @Test
    void aNodeKeepsItsRole() {
        nodes.add(new ClusterView.Node(
                hosts.get(3).id(),
                "a",
                "",
                NodeRole.WORKER,
                ClusterView.NodeState.FAILED,
                "",
                "",
                Map.of(),
                Optional.empty(),
                false,
                Optional.empty()));

        NodeSelection selection = select(new Hosts(List.of("a"), 1, false), new Hosts(List.of(), 1, false));

        assertThat(selection.joining()).isEmpty();
        assertThat(selection.remarks()).singleElement().asString().startsWith("a remains a worker");
    }
}
