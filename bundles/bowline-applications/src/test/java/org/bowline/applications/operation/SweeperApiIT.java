package org.bowline.applications.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.applications.Fixtures.SHOP;
import static org.bowline.applications.Fixtures.request;

import java.io.IOException;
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
        Sweeper sweeper = new Sweeper(kubernetes, slice);

        assertThat(sweeper.sweep(new Retention(Map.of(), slice.all()))).isTrue();
        assertThat(slice.all()).hasSize(1);
        assertThat(OperationData.list(api)).hasSize(2);

        Map<ReleaseName, Task> started = Map.of(SHOP, Task.of(SHOP, request(Action.INSTALL, 0)));
        sweeper.sweep(new Retention(started, slice.all()));
        assertThat(slice.all()).isEmpty();
        assertThat(OperationData.list(api)).containsExactly("app-0");
        assertThat(sweeper.sweep(new Retention(started, slice.all()))).isFalse();
    }
}
