package org.bowline.site.shell;

import java.nio.charset.StandardCharsets;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.site.Receipts;
import org.bowline.site.SiteExport;
import org.bowline.site.file.Receipt;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.jspecify.annotations.Nullable;

/** {@code site:export} */
@Service
@RequiresRole(Role.OPERATOR)
@Command(
        scope = "site",
        name = "export",
        description = "Writes the site file of this site, or a receipt to take home. Neither has secrets.")
@Examples({"site:export >site.yaml", "site:export --receipt >/media/usb/aurora.receipt"})
public final class ExportCommand extends BowlineCommand {
    @Option(
            name = "--receipt",
            description = "Writes a signed receipt with the last outcome, versions, health and the inventory.")
    boolean writesReceipt;

    @Option(name = "-o", aliases = "--output", description = "The file to write. Defaults to standard output.")
    @Nullable
    String output;

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (writesReceipt) {
            Receipts receipts = service(Receipts.class);
            Receipt receipt = receipts.create();
            write(out, output, bytes -> receipts.write(receipt, bytes, out.actor()));
            return OK;
        }
        require(Role.DEPLOYER);
        String file = service(SiteExport.class).export(out.actor());
        if (output == null && out.terminal()) {
            file.lines().forEach(line -> out.line("%s", line));
        } else {
            write(out, output, bytes -> bytes.write(file.getBytes(StandardCharsets.UTF_8)));
        }
        return OK;
    }
}
