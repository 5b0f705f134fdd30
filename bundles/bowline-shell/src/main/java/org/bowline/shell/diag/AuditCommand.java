package org.bowline.shell.diag;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditSearch;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.LinkedHosts;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;
import org.jspecify.annotations.Nullable;

/** {@code diag:audit}: shows the audit log of this host or of the whole group. */
@Service
@RequiresRole(Role.OPERATOR)
@Command(scope = "diag", name = "audit", description = "Shows the audit log, newest entries first, or verifies it.")
@Examples({"diag:audit --all --actor ann", "diag:audit --action link.join", "diag:audit --verify --all"})
public final class AuditCommand extends ListingCommand {
    @Option(name = "--all", description = "Includes entries from all reachable hosts of the site.")
    boolean all;

    @Option(name = "--limit", description = "The maximum number of entries, from 1 to 1000.")
    String maxEntries = "50";

    @Option(name = "--before", description = "Shows only entries before this time, such as 2026-11-24T10:00:00Z.")
    @Nullable
    String before;

    @Option(name = "--action", description = "Filters by action (such as link.join) or category (such as link).")
    @Nullable
    String action;

    @Option(name = "--actor", description = "Shows only the actions of this user.")
    @Nullable
    String actor;

    @Option(name = "--verify", description = "Verifies that the log has not been truncated or altered.")
    boolean verify;

    @Argument(name = "host", description = "With --verify, the host. Defaults to this host.", multiValued = true)
    @Completion(WordCompleter.HostName.class)
    List<String> words;

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (!words.isEmpty() && (all || !verify)) {
            throw new UsageException("A host can be specified only with --verify, and not with --all.");
        }
        if (verify && (before != null || action != null || actor != null)) {
            throw new UsageException("--verify checks the whole log, so it cannot be used with a filter.");
        }
        return verify ? verify(out) : list(out);
    }

    private int verify(CommandOutput out) throws Exception {
        List<HostRow> selected = all ? hosts().rows() : List.of(host(words));
        Audit audit = service(Audit.class);
        List<AuditVerifyResult> results =
                selected.stream().map(row -> AuditVerifyResult.of(audit, row)).toList();
        Table<AuditVerifyResult> table = new Table<AuditVerifyResult>()
                .column("host", AuditVerifyResult::name)
                .column("lines", result -> result.last() == 0 ? "" : result.first() + "-" + result.last())
                .column("state", AuditVerifyResult::state)
                .column("problem", AuditVerifyResult::problem)
                .wide("head", AuditVerifyResult::head)
                .wide("host-id", AuditVerifyResult::host);
        print(out, table, results, "No hosts found.");
        return results.stream().allMatch(AuditVerifyResult::intact) ? OK : PARTIAL_FAILURE;
    }

    private int list(CommandOutput out) throws Exception {
        int lines = number("--limit", maxEntries, 1, AuditSearch.MAX_PAGE_SIZE);
        Optional<Instant> limit = time(before);
        AuditSearch search = new AuditSearch(
                all, Optional.empty(), Optional.ofNullable(action), Optional.ofNullable(actor), Optional.empty());
        AuditSearch.Result page = search.find(service(Audit.class), lines, limit);
        LinkedHosts names = hostNames();
        String none = page.next().isEmpty() ? "No entries match." : "No matching entries found so far.";
        print(out, page, table(names), page.items(), none);
        if (page.items().size() < lines && page.next().isPresent()) {
            out.warn("There may be older entries. Continue with --before "
                    + page.next().get());
        }
        page.missing()
                .forEach((host, cause) -> out.warn("Cannot read the audit log of " + names.name(host) + ": " + cause));
        return page.missing().isEmpty() ? OK : PARTIAL_FAILURE;
    }

    private static Optional<Instant> time(@Nullable String text) throws UsageException {
        try {
            return Optional.ofNullable(text).map(OffsetDateTime::parse).map(OffsetDateTime::toInstant);
        } catch (DateTimeParseException e) {
            throw new UsageException("--before takes a time such as 2026-11-24T10:00:00Z, not " + text);
        }
    }

    private static Table<AuditLine> table(LinkedHosts names) {
        return new Table<AuditLine>()
                .column("time", AuditLine::time)
                .column("host", line -> names.name(line.host()))
                .column("actor", line -> line.event().actor().name())
                .column("action", line -> line.event().action())
                .column("subject", line -> subject(line, names))
                .column("outcome", AuditCommand::outcome)
                .column("detail", line -> line.event().detail())
                .wide("cause", line -> line.event().cause())
                .wide("via", line -> line.event().actor().via())
                .wide("number", AuditLine::number)
                .wide("hash", AuditLine::hash)
                .wide("host-id", AuditLine::host);
    }

    private static String subject(AuditLine line, LinkedHosts names) {
        String subject = line.event().subject();
        return names.rows().stream()
                .filter(row -> row.id().value().equals(subject))
                .map(HostRow::name)
                .findFirst()
                .orElse(subject);
    }

    private static ColouredText outcome(AuditLine line) {
        AuditEvent.Outcome outcome = line.event().outcome();
        return ColouredText.state(outcome, outcome == AuditEvent.Outcome.DONE, outcome == AuditEvent.Outcome.REFUSED);
    }
}
