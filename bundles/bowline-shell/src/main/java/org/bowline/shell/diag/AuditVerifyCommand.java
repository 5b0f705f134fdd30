package org.bowline.shell.diag;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.audit.Audit;
import org.bowline.api.pairing.HostRow;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.bowline.spi.shell.WordCompleter;

/** {@code diag:audit-verify}: reads audit logs from end to end and says whether they are whole. */
@Service
@Command(
        scope = "diag",
        name = "audit-verify",
        description = "Says whether a host's audit log is whole: not cut, not rewritten.")
public final class AuditVerifyCommand extends ListingCommand {
    @Argument(name = "host", description = "Its name, address or id; without it, this host.", multiValued = true)
    @Completion(WordCompleter.HostName.class)
    List<String> words;

    @Option(name = "--all", description = "Of all hosts of the group.")
    boolean all;

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (all && !words.isEmpty()) {
            throw new UsageException("Either " + words.get(0) + " or --all, not both.");
        }
        List<HostRow> wanted = all ? hosts().rows() : List.of(host(words));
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
}
