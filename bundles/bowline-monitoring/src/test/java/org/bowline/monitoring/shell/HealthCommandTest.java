package org.bowline.monitoring.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bowline.api.group.Member;
import org.bowline.api.settings.Settings;
import org.bowline.monitoring.alert.Alerts;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.CommandRunner.Result;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestConfig;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthCommandTest {
    @TempDir
    private Path data;

    private Result testAlert(Map<String, List<String>> setting) throws Exception {
        TestIdentity identity = new TestIdentity();
        TestHost host = TestHost.linkable("alpha", data);
        Alerts alerts = new Alerts(
                TestConfig.of(Alerts.Config.class, Map.of()),
                host,
                new MemoryGroup(new MemoryGroup.World(), new Member(identity.id(), identity.key(), host.facts(), 0)),
                new MemoryPresence(new MemoryPresence.Board(), identity.id(), "boot"),
                TestServices.proxy(Settings.class, (self, method, arguments) -> setting),
                new MemoryAudit(identity.id()));
        return new CommandRunner(List.of(HealthCommand.class), alerts).run("diag:health", "--test-alert");
    }

    @Test
    void aFailedDeliveryIsReportedAndExitsWithNine() throws Exception {
        Result result = testAlert(Map.of("command", List.of("/usr/bin/true")));

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.out()).contains("command", "system.apply");
    }

    @Test
    void aTestWithoutReceiversIsRefused() throws Exception {
        assertThat(testAlert(Map.of()).code()).isEqualTo(5);
    }
}
