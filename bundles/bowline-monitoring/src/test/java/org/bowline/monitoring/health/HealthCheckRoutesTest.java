package org.bowline.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.felix.hc.api.Result;
import org.bowline.api.RefusedException;
import org.bowline.base.json.Json;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.rest.Exchange;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class HealthCheckRoutesTest {
    private final HealthChecks checks = new HealthChecks();
    private boolean ready = true;
    private final HealthCheckRoutes routes = new HealthCheckRoutes(checks, () -> ready);

    private record Response(int status, JsonNode body) {}

    @BeforeEach
    void registerChecks() {
        checks.checks = List.of(check("disk", Result.Status.OK), check("ups", Result.Status.CRITICAL));
    }

    private static FelixCheck check(String name, Result.Status status) {
        return new FelixCheck(() -> new Result(status, "checked"), Map.of("hc.name", name), Runnable::run, () -> 0);
    }

    private Response get(Optional<String> tags) throws IOException {
        List<Response> sent = new ArrayList<>();
        Exchange exchange = TestServices.proxy(Exchange.class, (self, method, arguments) -> switch (method.getName()) {
            case "query" -> tags;
            case "respond" -> sent.add(new Response((int) arguments[0], Json.MAPPER.valueToTree(arguments[1])));
            default -> throw new UnsupportedOperationException(method.getName());
        });
        routes.routes().get(0).handler().handle(exchange);
        return sent.get(0);
    }

    @Test
    void oneFailedCheckAmongTheSelectedMakesTheStatus503() throws IOException {
        Response all = get(Optional.empty());

        assertThat(all.status()).isEqualTo(503);
        assertThat(all.body().path("healthy")).hasToString("false");
        assertThat(all.body().findValuesAsString("name")).containsExactly("disk", "ups");
        assertThat(get(Optional.of("-ups")).status()).isEqualTo(200);
    }

    @Test
    void aHostIsNotHealthyUntilItIsReady() throws IOException {
        ready = false;

        Response response = get(Optional.of("disk"));

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body().path("ready")).hasToString("false");
    }

    @Test
    void anUnknownTagIsRefused() {
        assertThatThrownBy(() -> get(Optional.of("dsik")))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.refusal().code()).isEqualTo("health-tag-unknown"));
    }

    @Test
    void checksOfOneNameShareAMetricThatFailsIfAnyFails() throws IOException {
        checks.checks = List.of(
                check("disk", Result.Status.OK), check("ups", Result.Status.WARN), check("ups", Result.Status.OK));
        List<String> samples = new ArrayList<>();

        routes.collect(TestServices.proxy(
                Metrics.class,
                (self, method, arguments) -> samples.add(((String[]) arguments[3])[1] + "=" + arguments[2])));

        assertThat(samples).containsExactly("disk=1", "ups=0");
    }
}
