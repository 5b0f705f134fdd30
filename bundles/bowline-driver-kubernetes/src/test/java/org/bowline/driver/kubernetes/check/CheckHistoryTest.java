package org.bowline.driver.kubernetes.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.check.Finding.Owner;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.CheckReport.Check;
import org.junit.jupiter.api.Test;

class CheckHistoryTest {
    private static final Finding PROXY = Finding.failed(Owner.PROXY, "no rules", "fix");

    private long now;
    private final CheckHistory history = new CheckHistory(() -> now);

    private void add(Duration later, Check check, Finding finding) {
        now += later.toNanos();
        Map<Check, Finding> findings = new EnumMap<>(Check.class);
        if (check != Check.DNS || !finding.hasFailed()) {
            Stream.of(Check.values()).forEach(other -> findings.put(other, Finding.PASSED));
        }
        findings.put(check, finding);
        history.add(findings);
    }

    @Test
    void aNodeThatHasStartedWorksOnlyOnceItsChecksHavePassed() {
        assertThat(history.nodeProblem()).isPresent();

        add(Duration.ZERO, Check.API_SERVICE, PROXY);
        assertThat(history.nodeProblem()).contains("no rules");

        add(Duration.ZERO, Check.API_SERVICE, Finding.PASSED);
        assertThat(history.nodeProblem()).isEmpty();
        assertThat(history.suspects()).rejects("shop/web");
    }

    @Test
    void aFailureIsReportedAndThenRepairedOnlyIfItLasts() {
        add(Duration.ZERO, Check.DNS, Finding.PASSED);
        add(Duration.ZERO, Check.DNS, PROXY);
        add(CheckHistory.REPORT_AFTER, Check.DNS, Finding.PASSED);
        add(Duration.ZERO, Check.DNS, PROXY);
        assertThat(history.report().complete()).isTrue();
        assertThat(history.nodeProblem()).isEmpty();

        add(CheckHistory.REPORT_AFTER, Check.DNS, PROXY);
        assertThat(history.report().states()).containsOnly(Map.entry(Check.DNS, CheckReport.State.FAILED));
        assertThat(history.proxyFailure()).isEmpty();

        add(CheckHistory.REPAIR_AFTER, Check.DNS, PROXY);
        assertThat(history.proxyFailure()).contains("no rules");
    }

    @Test
    void aFaultOfAnApplicationIsReportedButNeitherFailsNorRepairsTheNode() {
        Finding fault = Finding.failed(Owner.OTHER, "no listener", "fix").of("shop/web");
        add(Duration.ZERO, Check.PUBLISHED_PORTS, fault);
        add(CheckHistory.REPAIR_AFTER, Check.PUBLISHED_PORTS, fault);

        assertThat(history.report().services()).containsExactly("shop/web");
        assertThat(history.suspects()).accepts("shop/web").rejects("shop/other");

        add(Duration.ZERO, Check.PUBLISHED_PORTS, PROXY); // only once
        assertThat(history.nodeProblem()).isEmpty();
        assertThat(history.proxyFailure()).isEmpty();
    }

    @Test
    void theLongestReportFitsInPresence() {
        String text = "\"\u00e4".repeat(1000);
        Finding failure = Finding.failed(Owner.OTHER, text, text).of(text);
        add(Duration.ZERO, Check.PUBLISHED_PORTS, Finding.ofServices(List.of(failure, failure)));

        assertThat(Json.bytes(history.report()).length).isLessThanOrEqualTo(Presence.MAX_VALUE);
    }

    @Test
    void aNodeWaitsForItsTargetsButNotForEver() {
        add(Duration.ZERO, Check.POD_NETWORK, Finding.UNKNOWN);
        assertThat(history.nodeProblem()).isPresent();

        add(CheckHistory.TARGETS_WAIT, Check.POD_NETWORK, Finding.UNKNOWN);

        assertThat(history.nodeProblem()).isEmpty();
        assertThat(history.isUndecided()).isFalse();
    }

    @Test
    void aNodeThatIsStartingItsDnsPodRaisesNoAlarm() {
        Finding starting = Finding.failed(Owner.NODE, "not running", "fix");
        add(Duration.ZERO, Check.DNS, starting);
        add(CheckHistory.REPORT_AFTER, Check.DNS, starting);
        assertThat(history.settledReport()).isEqualTo(CheckReport.NONE);
        assertThat(history.nodeProblem()).isPresent();

        add(CheckHistory.REPAIR_AFTER, Check.DNS, starting);
        assertThat(history.settledReport().problem()).isEqualTo("not running");
    }

    @Test
    void oldTargetsExpireBeforeTheyCanCauseARepair() {
        KnownTargets targets = new KnownTargets(() -> now);
        targets.update(new CheckTargets(Map.of(), List.of()));
        now += CheckHistory.REPAIR_AFTER.toNanos() - 1;
        assertThat(targets.current()).isPresent();

        now++;
        assertThat(targets.current()).isEmpty();
    }
}
