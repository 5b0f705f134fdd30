package org.bowline.volumes.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;
import static org.bowline.volumes.TestCluster.C;

import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.Step;
import org.bowline.testkit.MemoryAudit;
import org.bowline.volumes.state.Job.Phase;
import org.bowline.volumes.state.Snapshot.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobRulesTest {
    private static Step<Job> step(Phase phase) {
        Job job = Job.replace(Job.Type.MOVE, "shop", List.of()).in(phase);
        return new JobRules(new MemoryAudit(A)).step(Run.of("job-1", "shop", Actor.SYSTEM, A, job));
    }

    @Test
    void bindingTheClaimsIsNeitherGivenUpNorCancelled() {
        assertThat(Phase.values())
                .filteredOn(phase -> step(phase).mandatory())
                .containsExactly(Phase.SWITCHING, Phase.REVERTING)
                .allMatch(phase -> step(phase).cancelling() == null);
    }

    @Test
    void aJobInvolvesTheOldAndTheNewHost() {
        Job.Item item = new Job.Item(new Source("shop/data", "old", A), new Source("shop/data", "new", B), 0, Map.of());
        Job job = Job.replace(Job.Type.MOVE, "shop", List.of(item));

        assertThat(List.of(A, B, C)).filteredOn(job::involves).containsExactly(A, B);
    }

    @ParameterizedTest
    @CsvSource({
        "volumes-unknown, true",
        "kubernetes-unavailable, true",
        "kubernetes-cache-full, true",
        "snapshot-unavailable, false"
    })
    void anOutageOfTheApiOrItsCacheUsesNoAttempts(String code, boolean waiting) {
        RefusedException error = new RefusedException(RefusalType.of(code, 503, "Title", "Fix."), "Detail");

        assertThat(new JobRules(new MemoryAudit(A)).isWaiting(error)).isEqualTo(waiting);
    }
}
