package org.bowline.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.felix.hc.api.Result;
import org.bowline.monitoring.shell.HealthCommand;
import org.bowline.testkit.CommandRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthChecksTest {
    private final HealthChecks health = new HealthChecks();
    private final AtomicLong nanos = new AtomicLong();

    private FelixCheck felix(Supplier<Result> check, Map<String, ?> properties) {
        return new FelixCheck(check, properties, Runnable::run, nanos::get);
    }

    private FelixCheck passing(String name, Object tags) {
        return felix(() -> new Result(Result.Status.OK, "fine"), Map.of("hc.name", name, "hc.tags", tags));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "* | clock disk log",
                "'' | clock disk log",
                "storage | disk log",
                "storage, clock | clock disk log",
                "-storage | clock",
                "storage,-log,-gone | disk"
            })
    void namesAndTagsSelectChecks(String tags, String names) throws Exception {
        health.checks = List.of(
                passing("log", List.of("storage")),
                passing("disk", new String[] {"storage"}),
                passing("clock", "system"));

        assertThat(health.run(tags)).extracting(HealthChecks.CheckResult::name).containsExactly(names.split(" "));
    }

    @Test
    void aTagThatNoCheckHasIsRefused() {
        health.checks = List.of(passing("clock", "system"));

        assertThatThrownBy(() -> health.run("clock,storge")).hasMessage("storge is not one of clock, system");
    }

    @Test
    void theShellReportsAFailedCheckAndExitsWithNine() throws Exception {
        health.checks = List.of(
                passing("disk", "storage"),
                felix(() -> new Result(Result.Status.WARN, "Low battery"), Map.of("hc.name", "ups")));
        CommandRunner shell = new CommandRunner(List.of(HealthCommand.class), health);

        CommandRunner.Result result = shell.run("diag:health", "--tags", "ups");

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.out())
                .contains("Low battery", health.run("ups").get(0).fix());
        assertThat(shell.run("diag:health", "--tags", "disk").code()).isZero();
        assertThat(shell.run("diag:health", "--tags", "dsik").code()).isEqualTo(4);
    }

    @Test
    void aFelixCheckThatWarnsOrThrowsIsUnhealthy() throws Exception {
        health.checks = List.of(
                felix(() -> new Result(Result.Status.WARN, "Low battery"), Map.of("hc.name", "ups")),
                felix(
                        () -> {
                            throw new NoClassDefFoundError("gone");
                        },
                        Map.of("component.name", "broken")));

        assertThat(health.run("*"))
                .noneMatch(HealthChecks.CheckResult::healthy)
                .extracting(HealthChecks.CheckResult::reason)
                .containsExactly("broken: java.lang.NoClassDefFoundError: gone", "ups: Low battery");
        assertThat(FelixCheckExporter.execute(health.checks.get(0)).getStatus()).isEqualTo(Result.Status.CRITICAL);
    }

    @Test
    void aFelixCheckRunsNoMoreOftenThanItsInterval() {
        AtomicInteger runs = new AtomicInteger();
        FelixCheck check = felix(
                () -> new Result(Result.Status.OK, "run " + runs.incrementAndGet()),
                Map.of("hc.async.intervalInSec", 60L));

        for (int second = 0; second < 100; second += 5) {
            nanos.set(TimeUnit.SECONDS.toNanos(second));
            check.problem();
        }

        assertThat(runs).hasValue(2);
    }

    @Test
    void aHangingFelixCheckDoesNotBlockCallersAndEventuallyFails() {
        List<Runnable> begun = new ArrayList<>();
        FelixCheck check = new FelixCheck(() -> new Result(Result.Status.OK, ""), Map.of(), begun::add, nanos::get);

        assertThat(check.problem()).isEmpty();
        nanos.set(TimeUnit.SECONDS.toNanos(30));

        assertThat(check.problem()).get().asString().contains("did not finish within 30 s");
        assertThat(begun).hasSize(1);
    }
}
