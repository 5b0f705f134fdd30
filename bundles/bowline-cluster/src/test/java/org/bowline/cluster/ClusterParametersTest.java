package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.cluster.Fleet.refused;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Plan;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterParametersTest extends FiveHosts {
    private static final Digest CONTENT = new Digest(Digest.PREFIX + "1".repeat(64));
    private static final List<ClusterParameter> PARAMETERS = List.of(
            new ClusterParameter("address", "Address", "", false, "", true),
            new ClusterParameter("range", "Range", "", false, "10.1.0.0/16", false),
            new ClusterParameter("verbose", "Verbose", "", true, "false", true));

    @BeforeEach
    void offerParameters() throws IOException {
        a.driver.parameters = PARAMETERS;
        fleet.catalog.add(CONTENT, new byte[0], TestAgent.ADMIN, a);
    }

    private ClusterChange create(String workers, Map<String, String> parameters) {
        return new ClusterChange.Create(
                "edge", FakeDriver.NAME, Optional.of(CONTENT), fleet.roles("a", workers), parameters);
    }

    private void assertInvalid(ClusterChange change) throws IOException {
        assertThat(a.clusters().plan(change).refused()).map(Reason::code).hasValue("parameter-invalid");
    }

    @Test
    void theNodesReceiveTrimmedValuesAndDefaults() throws IOException {
        ClusterChange create = create("b", Map.of("address", " 192.0.2.9 "));
        Map<String, String> expected = Map.of("address", "192.0.2.9", "range", "10.1.0.0/16", "verbose", "false");
        assertThat(a.clusters().plan(create).changes())
                .map(Plan.Change::what)
                .contains("address is 192.0.2.9", "range is 10.1.0.0/16");
        assertThat(b.driver.checked).map(Placement::parameters).hasValue(expected);

        a.change(create);

        soon(() -> assertThat(b.driver.running).map(Assignment::parameters).hasValue(expected));
        ClusterView view = a.view();
        assertThat(view.cluster().orElseThrow().parameters()).isEqualTo(expected);
        assertThat(view.cluster().orElseThrow().parameterDefinitions()).isEqualTo(PARAMETERS);
        assertThat(view.providers().get(0).parameters()).isEqualTo(PARAMETERS);
    }

    @Test
    void unknownNamesLongValuesAndBadFlagsAreRefused() throws IOException {
        for (Map<String, String> bad : List.of(
                Map.of("colour", "red"),
                Map.of("address", "x".repeat(ClusterParameter.MAX_LENGTH + 1)),
                Map.of("address", "two\nlines"),
                Map.of("verbose", "yes"))) {
            assertInvalid(create("", bad));
        }
    }

    @Test
    void aFindingOfTheOnlyNodeIsNotAttributedToItsHost() throws IOException {
        Reason invalid = new Reason(Refusal.REQUEST_INVALID, "range");
        a.driver.found = new Preflight("", List.of(invalid), List.of());

        assertThat(a.clusters().plan(create("", Map.of())).missing()).containsExactly(new Plan.Missing("", invalid));
    }

    @Test
    void configureChecksTheNodesAndChangesOnlyChangeableParameters() throws IOException {
        a.change(create("b", Map.of("address", "192.0.2.9")));
        fleet.awaitRunning("a", "b");
        assertInvalid(new ClusterChange.Configure(Map.of("range", "10.2.0.0/16")));
        assertInvalid(new ClusterChange.Configure(Map.of("verbose", "false")));
        ClusterChange change = new ClusterChange.Configure(Map.of("address", "", "range", "10.1.0.0/16"));
        b.driver.found = new Preflight("", List.of(new Reason(Refusal.PORT_TAKEN, "6443")), List.of());
        refused(Refusal.PORT_TAKEN, () -> a.change(change));
        assertThat(b.driver.checked).flatMap(Placement::replaces).hasValue(CONTENT);
        b.driver.found = Preflight.PASSED;

        a.change(change);

        soon(() -> assertThat(a.view().settled()).isTrue());
        assertThat(b.driver.running)
                .map(Assignment::parameters)
                .hasValue(Map.of("address", "", "range", "10.1.0.0/16", "verbose", "false"));
        assertThat(b.driver.calls).isEmpty();
    }
}
