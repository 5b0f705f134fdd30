package org.bowline.volumes.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;
import org.bowline.spi.shell.UsageException;
import org.bowline.volumes.node.SnapshotFiles;
import org.bowline.volumes.tree.SnapshotFile;
import org.jspecify.annotations.Nullable;

/** {@code snapshot:files} */
@Service
@RequiresRole(Role.ADMIN)
@Command(scope = "snapshot", name = "files", description = "Lists a directory in a snapshot, or extracts one file.")
@Examples({
    "snapshot:files shop/uploads SNAPSHOT /images",
    "snapshot:files shop/uploads SNAPSHOT /images/logo.png --extract - >logo.png"
})
public final class SnapshotFilesCommand extends ListingCommand {
    @Option(name = "--after", description = "Continues a long listing after this name.")
    String after = "";

    @Option(
            name = "--extract",
            description = "Copies the file to this new file on the agent's machine, or with - to standard output.")
    @Nullable
    String target;

    @Argument(
            name = "path",
            multiValued = true,
            description = "NAMESPACE[/CLAIM] SNAPSHOT [PATH]. Defaults to the volume's root.")
    @Completion(VolumeCommands.Namespace.class)
    List<String> words = List.of();

    @Override
    protected int run(CommandOutput out) throws Exception {
        if (words.size() < (target == null ? 2 : 3) || words.size() > 3) {
            throw new UsageException(
                    "Specify a claim, a snapshot from snapshot:list, and a path, which is optional for a listing.");
        }
        var location = new SnapshotFiles.Location(words.get(0), words.get(1), words.size() > 2 ? words.get(2) : "");
        SnapshotFiles files = service(SnapshotFiles.class);
        if (target == null) {
            list(out, files.list(location, after, out.actor()));
        } else {
            write(out, target.equals("-") ? null : target, bytes -> files.extract(location, bytes, out.actor()));
        }
        return OK;
    }

    private void list(CommandOutput out, SnapshotFiles.Listing listing) throws Exception {
        Table<SnapshotFile> table = new Table<SnapshotFile>()
                .column("name", SnapshotFile::name)
                .column("type", SnapshotFile::type)
                .column("size", one -> CommandOutput.size(one.bytes()))
                .column("modified", SnapshotFile::modified)
                .wide("mode", SnapshotFile::mode)
                .wide("owner", SnapshotFile::owner)
                .wide("target", SnapshotFile::target);
        print(out, listing, table, listing.items(), "There are no files.");
        if (listing.more()) {
            out.warn("The directory has more entries. To list them, add --after with the last name.");
        }
    }
}
