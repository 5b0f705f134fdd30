package org.bowline.site.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Settings;
import org.bowline.site.file.SiteDefinition;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteStatus;
import org.bowline.testkit.TestRows;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;

class BackupTargetTest {
    private static final Map<String, List<String>> CURRENT =
            Map.of("host", List.of("a"), "directory", List.of("/usb"), "publicKeys", List.of("old"));

    private HostRow writer = NodeSelectionTest.host("a");

    private BackupTarget target(Map<String, List<String>> desired) {
        Pairing pairing = TestServices.proxy(Pairing.class, (self, method, arguments) -> List.of(writer));
        var setting = new SiteDefinition.SharedSetting(SiteDefinition.BACKUP, desired, Map.of());
        var waiting = new AreaSummary(AreaSummary.Area.BACKUPS, AreaSummary.State.BUSY, "None", "Scheduled", "Waiting");
        return new BackupTarget(
                new SettingTarget(settings(), pairing, setting), () -> SiteStatus.of(List.of(waiting), List.of()));
    }

    private static Settings settings() {
        Setting backup = new Setting(
                SiteDefinition.BACKUP,
                "Backups",
                "",
                Setting.Scope.GROUP,
                CURRENT.keySet().stream().map(BackupTargetTest::field).toList(),
                CURRENT,
                1,
                Optional.empty(),
                List.of());
        return TestServices.proxy(Settings.class, (self, method, arguments) -> switch (method.getName()) {
            case "all" -> List.of(backup);
            case "effective" -> CURRENT;
            case "plan" -> Plan.titled("Change Backups").build();
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static Setting.Field field(String id) {
        return new Setting.Field(
                id,
                id,
                "",
                Setting.Type.TEXT,
                false,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    private Plan plan(String field, String... values) throws IOException {
        return target(Map.of(field, List.of(values))).plan(Actor.SYSTEM);
    }

    @Test
    void onlyANewDestinationPromisesAFirstBackup() throws IOException {
        assertThat(plan("directory", "/other").title()).contains("first");
        assertThat(plan("host", "b").title()).contains("first");
        assertThat(plan("directory").title()).doesNotContain("first");
        assertThat(plan("publicKeys", "new").title()).doesNotContain("first");
    }

    @Test
    void newKeysComeWithAWarningToKeepTheOldOne() throws IOException {
        assertThat(plan("publicKeys", "new").warnings())
                .singleElement()
                .asString()
                .contains("old private key");
        assertThat(plan("publicKeys", "old").warnings()).isEmpty();
    }

    @Test
    void theFirstBackupIsAwaitedOnlyWhileItsHostIsReachable() {
        BackupTarget target = target(Map.of("publicKeys", List.of("old"))); // the file need not name the host
        assertThat(target.isBusy()).isTrue();
        assertThat(target.problem()).isEmpty();

        writer = TestRows.withHealth(writer, "unreachable", "");

        assertThat(target.isBusy()).isFalse();
        assertThat(target.problem().orElseThrow()).startsWith("a ").contains("unreachable");
    }
}
