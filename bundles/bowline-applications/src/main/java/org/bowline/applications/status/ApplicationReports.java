package org.bowline.applications.status;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.monitoring.SupportSource;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.shell.CommandOutput;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports the applications to health checks, alerts and support bundles. Thread-safe. */
@Component(service = {SiteCheck.class, SupportSource.class})
public final class ApplicationReports implements SiteCheck, SupportSource {
    private static final int LOG_LINES = 200; // for each container
    private static final int MAX_PODS = 30; // for each application

    private final StatusMonitor monitor;
    private final PodLogs logs;

    @Activate
    public ApplicationReports(@Reference StatusMonitor monitor, @Reference PodLogs logs) {
        this.monitor = monitor;
        this.logs = logs;
    }

    @Override
    public List<Finding> problems() {
        Stream<Finding> ofApplications = monitor.latest().stream()
                .filter(one ->
                        Set.of(Health.DOWN, Health.UNKNOWN, Health.DEGRADED).contains(one.health()))
                .map(ApplicationReports::problem);
        return Stream.concat(monitor.dnsProblem().stream(), ofApplications)
                .sorted(Comparator.comparing(Finding::outage).reversed())
                .toList();
    }

    @Override
    public Optional<AreaSummary> summary() {
        try {
            return Optional.of(ApplicationSummary.of(monitor.current()));
        } catch (RefusedException e) {
            return Optional.of(AreaSummary.unknown(AreaSummary.Area.APPLICATIONS, e.detail()));
        }
    }

    private static Finding problem(ApplicationStatus status) {
        Reason cause = status.problems().get(0);
        String state = status.health() == Health.UNKNOWN ? "in an unknown state" : CommandOutput.text(status.health());
        return new Finding(
                "application/" + status.id(),
                new Reason(
                        cause.refusal(), "The application %s is %s. %s".formatted(status.id(), state, cause.detail())),
                "/applications?name=" + status.id(),
                status.health() != Health.DEGRADED);
    }

    @Override
    public void collect(Sink files) throws IOException {
        List<ApplicationStatus> all = monitor.latest();
        for (ApplicationStatus status : all) {
            files.add(folder(status) + "status.json", json(status));
        }
        for (ApplicationStatus status : all) {
            files.add(folder(status) + "events.json", json(logs.events(status)));
            List<ApplicationStatus.Pod> pods = status.pods().stream()
                    .sorted(Comparator.comparing(ApplicationStatus.Pod::ready))
                    .limit(MAX_PODS)
                    .toList();
            files.add(
                    folder(status) + "pods.log",
                    String.join("\n", logs.summary(status.release(), pods, LOG_LINES)) + "\n");
        }
    }

    private static String folder(ApplicationStatus status) {
        return "applications/" + status.namespace() + "/" + status.name() + "/";
    }

    private static String json(Object value) throws IOException {
        return ApiJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value);
    }
}
