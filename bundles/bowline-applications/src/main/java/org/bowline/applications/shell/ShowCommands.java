package org.bowline.applications.shell;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.Applications;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ApplicationStatus.Pod;
import org.bowline.applications.model.ChartNotes;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.model.PackageRow;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.status.LogQuery;
import org.bowline.applications.status.PodLogs;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.LogCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;
import org.jspecify.annotations.Nullable;

/** The commands that show applications and packages. */
public final class ShowCommands {
    private ShowCommands() {}

    private static ColouredText health(ApplicationStatus status) {
        Health health = status.health();
        return ColouredText.state(
                CommandOutput.text(health),
                health == Health.HEALTHY,
                health == Health.PENDING || health == Health.STOPPED || health == Health.NOT_INSTALLED);
    }

    static String readyPods(ApplicationStatus status) {
        return status.health() == Health.UNKNOWN ? "unknown" : status.ready() + "/" + status.desired();
    }

    /** {@code app:list} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "app",
            name = "list",
            description = "Lists the applications, or the packages that can be installed.")
    @Examples({"app:list", "app:list --packages"})
    public static final class ListApplications extends ListingCommand {
        @Option(name = "--packages", description = "Lists the installable packages and charts instead, newest first.")
        boolean packages;

        @Override
        protected int run(CommandOutput out) throws Exception {
            return packages ? listPackages(out) : listApplications(out);
        }

        private int listPackages(CommandOutput out) throws Exception {
            Table<PackageRow> table = new Table<PackageRow>()
                    .column("name", PackageRow::name)
                    .column("version", PackageRow::version)
                    .column("signature", one -> one.signature().text())
                    .column("uploaded-by", PackageRow::addedBy)
                    .column("file", PackageRow::file)
                    .column("size", one -> CommandOutput.size(one.bytes()))
                    .wide("id", PackageRow::id);
            print(
                    out,
                    table,
                    service(Packages.class).rows(),
                    "There are no packages. Create one with bowline pack, and upload it with content:add.");
            return OK;
        }

        private int listApplications(CommandOutput out) throws Exception {
            Table<ApplicationStatus> table = new Table<ApplicationStatus>()
                    .column("name", ApplicationStatus::id)
                    .wide("namespace", ApplicationStatus::namespace)
                    .column("version", ApplicationStatus::version)
                    .column("health", ShowCommands::health)
                    .wide(
                            "status-age",
                            one -> one.ageSeconds().map(age -> age + " s").orElse(""))
                    .column("ready", ShowCommands::readyPods)
                    .column(
                            "url",
                            one -> one.links().stream()
                                    .map(ApplicationStatus.Link::url)
                                    .findFirst()
                                    .orElse(""))
                    .column(
                            "note",
                            one -> one.problems().isEmpty() || !one.activity().isEmpty()
                                    ? one.activity()
                                    : one.problems().get(0).detail());
            print(
                    out,
                    table,
                    service(StatusMonitor.class).current(),
                    "There are no applications. Install one with app:install.");
            return OK;
        }
    }

    /** {@code app:status} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "app",
            name = "status",
            description = "Shows an application's problems, pods and volumes. Exits with code 9 unless it is healthy.")
    @Examples({"app:status shop", "app:status shop --history", "app:status shop --events", "app:status shop --notes"})
    public static final class ShowStatus extends ListingCommand {
        @Argument(name = "application", multiValued = true, description = "The application's name.")
        @Completion(ApplicationName.class)
        List<String> words;

        @Option(name = "--history", description = "Lists the finished operations instead, newest first.")
        boolean history;

        @Option(name = "--events", description = "Lists the Kubernetes events instead, newest first.")
        boolean events;

        @Option(name = "--notes", description = "Prints the chart's notes instead. Requires the deployer role.")
        boolean notes;

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (Stream.of(history, events, notes).filter(chosen -> chosen).count() > 1) {
                throw new UsageException("Specify only one of --history, --events and --notes.");
            }
            ApplicationStatus status = service(StatusMonitor.class).find(required(words, "application"));
            if (history) {
                return printHistory(out, status.release());
            }
            if (notes) {
                return printNotes(out, status.release());
            }
            return events ? printEvents(out, status) : printStatus(out, status);
        }

        private int printNotes(CommandOutput out, ReleaseName release) throws Exception {
            require(Role.DEPLOYER);
            ChartNotes found = service(PodLogs.class).notes(release);
            Table<String> table = new Table<String>().column("notes", line -> line);
            if (isHumanReadable() && !found.text().isEmpty()) {
                found.text().lines().forEach(line -> out.line("%s", line));
            } else {
                print(out, found, table, found.text().lines().toList(), "The chart has no notes.");
            }
            return OK;
        }

        private int printHistory(CommandOutput out, ReleaseName release) throws Exception {
            Table<HistoryEntry> table = new Table<HistoryEntry>()
                    .column("revision", one -> one.revision() == 0 ? "" : one.revision())
                    .wide("operation", HistoryEntry::operation)
                    .column("action", HistoryEntry::action)
                    .column("version", HistoryEntry::version)
                    .column("user", HistoryEntry::user)
                    .column("ended", HistoryEntry::endedAt)
                    .column("result", one -> one.failure().isEmpty() ? "succeeded" : "failed: " + one.failure());
            print(out, table, service(Applications.class).history(release), "No operation has finished yet.");
            return OK;
        }

        private int printEvents(CommandOutput out, ApplicationStatus status) throws Exception {
            Table<ApplicationEvent> table = new Table<ApplicationEvent>()
                    .column("time", ApplicationEvent::time)
                    .column("type", one -> one.warning() ? "Warning" : "Normal")
                    .column("object", ApplicationEvent::object)
                    .wide("reason", ApplicationEvent::reason)
                    .wide("count", ApplicationEvent::count)
                    .column("message", ApplicationEvent::message);
            print(
                    out,
                    table,
                    service(PodLogs.class).events(status),
                    "There are no events. Kubernetes keeps them for an hour.");
            return OK;
        }

        private int printStatus(CommandOutput out, ApplicationStatus status) throws Exception {
            if (isHumanReadable()) {
                printSummary(out, status);
            }
            Table<Pod> table = new Table<Pod>()
                    .column("pod", Pod::name)
                    .column("host", Pod::hostName)
                    .column(
                            "status",
                            pod -> ColouredText.state(
                                    pod.status(), pod.ready(), pod.status().equals("Completed")))
                    .column("ready", Pod::ready)
                    .column("restarts", Pod::restarts)
                    .column("containers", pod -> String.join(", ", pod.containers()));
            print(out, status, table, status.pods(), "No pods are known.");
            return status.health() == Health.HEALTHY ? OK : PARTIAL_FAILURE;
        }

        private static void printSummary(CommandOutput out, ApplicationStatus status) {
            String pods = status.health() == ApplicationStatus.Health.UNKNOWN
                    ? ""
                    : ", %d of %d pods are ready".formatted(status.ready(), status.desired());
            out.line(
                    "%s: %s%s.",
                    (status.id() + " " + status.version()).strip(), CommandOutput.text(status.health()), pods);
            status.ageSeconds().ifPresent(age -> out.line("Status age: %d s", age));
            status.problems()
                    .forEach(problem -> out.line("- %s", CommandOutput.sentence(problem.detail(), problem.fix())));
            if (!status.activity().isEmpty()) {
                String operation = status.operation().isEmpty() ? "" : " (operation " + status.operation() + ")";
                out.line("%s%s.", status.activity(), operation);
                status.waitingFor().forEach(state -> out.line("- Waiting: %s.", state));
            } else if (!status.lastFailure().isEmpty()) {
                out.line("The last operation failed: %s.", status.lastFailure());
            }
            status.links().forEach(link -> out.line("Address of %s: %s", link.service(), link.url()));
            status.volumes()
                    .forEach(one -> out.line(
                            "Volume %s: %s on %s",
                            one.claim(),
                            one.bytes() == 0 ? "unknown size" : CommandOutput.size(one.bytes()),
                            one.hostName()));
            out.line("");
        }
    }

    /** {@code app:logs} */
    @Service
    @RequiresRole(Role.OPERATOR)
    @Command(scope = "app", name = "logs", description = "Prints the merged logs of an application's containers.")
    @Examples({
        "app:logs shop --follow",
        "app:logs shop --pod shop-web --search error",
        "app:logs shop --download - > shop.log",
        "app:logs shop --failure"
    })
    public static final class ShowLog extends LogCommand {
        @Option(
                name = "--pod",
                description = "A pod, or the start of the names of several. Defaults to all pods.",
                valueToShowInHelp = "")
        String pod = "";

        @Option(name = "--container", description = "A container. Defaults to all containers.", valueToShowInHelp = "")
        String container = "";

        @Option(
                name = "--search",
                description = "Prints only the lines that contain this text, in any case.",
                valueToShowInHelp = "")
        String search = "";

        @Option(name = "--previous", description = "Prints the log of the run before each container's last restart.")
        boolean previous;

        @Option(
                name = "--download",
                description =
                        "Writes the last 10000 lines of each container to this file, or to standard output for -.")
        @Nullable
        String file;

        @Option(
                name = "--failure",
                description = "Prints the saved output of the pods that made the last failed operation fail.")
        boolean failure;

        @Option(
                name = "--operation",
                description = "Like --failure, for an operation from app:status --history -o wide.")
        @Nullable
        String operation;

        @Argument(name = "application", multiValued = true, description = "The application's name.")
        @Completion(ApplicationName.class)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String id = required(words, "application");
            ApplicationStatus status = service(StatusMonitor.class).find(id);
            LogQuery query = new LogQuery(pod, container, previous, search);
            if (failure || operation != null) {
                LogPage saved =
                        service(Applications.class).failureLog(status.release(), Optional.ofNullable(operation));
                saved.lines().forEach(line -> out.line("%s", line));
            } else if (file != null) {
                write(
                        out,
                        file.equals("-") ? null : file,
                        service(PodLogs.class).download(status, query)::writeTo);
            } else {
                if (status.pods().isEmpty() && status.health() != Health.UNKNOWN) {
                    out.progress("%s has no pods.", status.id());
                }
                // Each page looks the pods up again, so that it includes those that have replaced others.
                print(
                        out,
                        (lines, after) -> service(PodLogs.class)
                                .read(service(StatusMonitor.class).find(id), query, lines, after));
            }
            return OK;
        }
    }

    /** Completes the names of applications, without asking the API server. */
    @Service
    public static final class ApplicationName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(StatusMonitor.class, StatusMonitor::latest).map(ApplicationStatus::id);
        }
    }

    /** Completes packages as {@code NAME:VERSION}. */
    @Service
    public static final class PackageName extends WordCompleter {
        @Override
        protected Stream<String> words(CommandLine line) {
            return query(Packages.class, PackageName::candidates).map(one -> one.name() + ":" + one.version());
        }

        private static List<ChartPackage> candidates(Packages packages) {
            try {
                return packages.all();
            } catch (RefusedException e) {
                return List.of(); // completion cannot show an error; the command itself reports it
            }
        }
    }
}
