package org.bowline.shell.diag;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.audit.Audit;
import org.bowline.api.pairing.HostRow;
import org.bowline.shell.command.CommandOutput;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.LinkedHosts;
import org.bowline.shell.command.ListingCommand;
import org.bowline.shell.command.Table;
import org.bowline.shell.command.UsageException;
import org.jspecify.annotations.Nullable;

/** {@code diag:audit-verify}: reads audit logs from end to end and says whether they are whole. */
@Service
@Command(
        scope = "diag",
        name = "audit-verify",
        description = "Says whether a host's audit log is whole: not cut, not rewritten.")
public final class AuditVerifyCommand extends ListingCommand {
    @Argument(
            name = "host",
            description = "Its name, address or id; without it, this host.",
            multiValued = true,
            valueToShowInHelp = "")
    @Completion(Completers.HostName.class)
    List<String> words = List.of();

    @Option(name = "--all", description = "Of all hosts of the group.")
    boolean all;

    @Override
    protected int run(CommandOutput out) throws Exception {
        List<HostRow> wanted = wanted(argument(words, "host"));
        Audit audit = service(Audit.class);
        List<AuditVerifyResult> proofs =
                wanted.stream().map(row -> AuditVerifyResult.of(audit, row)).toList();
        Table<AuditVerifyResult> table = new Table<AuditVerifyResult>()
                .column("host", AuditVerifyResult::name)
                .column("lines", proof -> proof.last() == 0 ? "" : proof.first() + "-" + proof.last())
                .column("state", AuditVerifyResult::state)
                .column("problem", AuditVerifyResult::problem)
                .wide("head", AuditVerifyResult::head)
                .wide("host-id", AuditVerifyResult::host);
        print(out, table, proofs, "There is no host.");
        return proofs.stream().allMatch(AuditVerifyResult::whole) ? OK : PARTLY;
    }

    private List<HostRow> wanted(@Nullable String host) throws Exception {
        if (all && host != null) {
            throw new UsageException("Either " + host + " or --all, not both.");
        }
        LinkedHosts hosts = hosts();
        return all ? hosts.rows() : List.of(host == null ? hosts.self() : hosts.named(host));
    }
}
