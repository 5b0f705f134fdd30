package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.request;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bowline.applications.ModuleFixture;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.Task;
import org.bowline.applications.values.Values;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(300)
class SweeperApiIT extends ModuleFixture {
    @RegisterExtension
    static final TestApiServer SERVER = new TestApiServer();

    SweeperApiIT() {
        super(SERVER);
    }

    @Test
    void onlyWhatIsUnusedInTwoSweepsIsDeleted() throws IOException {
        slice.replaceIdle(slice.get(shop), slice.get(shop));
        for (String operation : List.of("app-0", "app-abandoned")) {
            OperationData.of(Values.NONE, Map.of(), Map.of()).write(api, operation);
        }
        SERVER.awaitState(state -> OperationData.list(state).size() == 2);
        Sweeper sweeper = new Sweeper(kubernetes, slice);

        assertThat(sweeper.sweep(new Retention(Map.of(), slice.all()))).isTrue();
        assertThat(slice.all()).hasSize(1);
        assertThat(OperationData.read(api, "app-abandoned")).isPresent();

        Map<ReleaseName, Task> started = Map.of(SHOP, Task.of(SHOP, request(Action.INSTALL, 0)));
        sweeper.sweep(new Retention(started, slice.all()));
        assertThat(slice.all()).isEmpty();
        SERVER.awaitState(state -> OperationData.list(state).equals(List.of("app-0")));
        assertThat(sweeper.sweep(new Retention(started, slice.all()))).isFalse();
    }

    @Test
    void theValuesOfAnOperationThatWasNeverCommittedAreDeleted() throws IOException {
        Sweeper sweeper = new Sweeper(kubernetes, slice);
        Retention unchanged = new Retention(Map.of(), List.of());
        sweeper.sweep(unchanged);

        OperationData.of(Values.NONE, Map.of(), Map.of()).write(api, "app-refused");

        await().atMost(Duration.ofSeconds(30)).until(() -> sweeper.sweep(unchanged));
        sweeper.sweep(unchanged);
        assertThat(OperationData.read(api, "app-refused")).isEmpty();
    }
}
