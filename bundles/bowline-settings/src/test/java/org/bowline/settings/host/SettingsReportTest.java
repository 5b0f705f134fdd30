package org.bowline.settings.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.settings.form.Form;
import org.bowline.settings.form.Forms;
import org.bowline.settings.system.SystemDrivers.Reach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsReportTest {
    private static SettingsReport parse(byte[] bytes) {
        PresenceReport status = new PresenceReport("boot", Map.of(SettingsReport.KEY, bytes), Duration.ZERO, true);
        return SettingsReport.of(status).orElseThrow();
    }

    @Test
    void longErrorsAreTruncatedSoThatEverySettingFits() {
        Map<String, String> failed = new TreeMap<>();
        new Forms().all().stream().map(Form::pid).forEach(pid -> failed.put(pid, "ü".repeat(900)));

        byte[] bytes = new SettingsReport("groupaaaaaaaaaaa", 1L << 40, Reach.OPEN, Set.of(), Map.of(), failed).bytes();

        assertThat(bytes.length).isLessThanOrEqualTo(Presence.MAX_VALUE);
        assertThat(parse(bytes).failed()).containsOnlyKeys(failed.keySet());
    }

    @Test
    void reportsRevisionZeroIfNotAllSettingsFit() {
        Map<String, String> many = new TreeMap<>();
        for (int i = 0; i < 100; i++) {
            many.put("com.example.plugin" + i, "absent");
        }

        byte[] bytes = new SettingsReport("g", 7, Reach.OPEN, Set.of(), many, Map.of("bowline.ntp", "why")).bytes();

        assertThat(bytes.length).isLessThanOrEqualTo(Presence.MAX_VALUE);
        assertThat(parse(bytes).revision()).isZero();
        assertThat(parse(bytes).failed()).containsOnlyKeys("bowline.ntp");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"group\":\"g\"}",
                "{\"reach\":\"OPEN\"}",
                "{\"group\":\"g\",\"reach\":\"OPEN\",\"kept\":[null]}",
                "{\"group\":\"g\",\"reach\":\"OPEN\",\"failed\":{\"bowline.ntp\":null}}"
            })
    void aMalformedReportIsIgnored(String text) {
        PresenceReport status =
                new PresenceReport("boot", Map.of(SettingsReport.KEY, text.getBytes()), Duration.ZERO, true);

        assertThat(SettingsReport.of(status)).isEmpty();
    }

    @Test
    void unknownFieldsFromALaterReleaseAreIgnored() {
        String text = "{\"group\":\"g\",\"revision\":7,\"reach\":\"OPEN\",\"more\":{}}";

        assertThat(parse(text.getBytes()).revision()).isEqualTo(7);
    }
}
