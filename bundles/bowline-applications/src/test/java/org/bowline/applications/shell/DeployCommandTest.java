package org.bowline.applications.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.MemoryBudget;
import org.bowline.spi.shell.UsageException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class DeployCommandTest {
    private static Map<String, JsonNode> set(String... assignments) throws IOException, UsageException {
        try (MemoryBudget budget = MemoryBudget.open("The values")) {
            return DeployCommand.assignedValues(List.of(assignments), List.of("/db/password"), budget);
        }
    }

    @Test
    void severalAssignmentsKeepTheirTypesAndTheLastOneWins() throws Exception {
        assertThat(set("replicas=1", "db.options=a=b", "tag=007", "db.password=null", "replicas=3"))
                .hasToString("{/replicas=3, /db/options=\"a=b\", /tag=\"007\", /db/password=null}");
    }

    @Test
    void helmsNotationForAListItemIsNotTakenForAKey() {
        assertThatThrownBy(() -> set("ingress.hosts[0].name=shop"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("ingress.hosts=[");
        assertThatThrownBy(() -> DeployCommand.pointers(List.of("users[0].password")))
                .isInstanceOf(UsageException.class);
    }

    @Test
    void anEmptyAnswerIsNotASecret() {
        assertThatThrownBy(() -> DeployCommand.enteredSecret("db.password", ""))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("--generate db.password");
    }

    @Test
    void everyAssignmentIsChecked() {
        assertThatThrownBy(() -> set("replicas=1", "db.password=hunter22"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("db.password")
                .hasMessageNotContaining("hunter22");
        assertThatThrownBy(() -> set("db.password=true")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> set("replicas=1", "tag")).isInstanceOf(UsageException.class);
    }
}
